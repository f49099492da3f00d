// Applies the manual's mutating policy to a cluster.
import { expect, it } from 'vitest';
import { Watched } from '../../explain/headline/watched.testing.ts';
import { asked } from '../../explain/questions/asked.testing.ts';
import { textToBase64 } from '../../lib/base64.ts';
import { readPage } from './pages.testing.ts';

const MANIFEST = /^### Mutating policies$[\s\S]*?^```yaml\n([\s\S]*?)^```/m.exec(readPage('admission.md'))?.[1] ?? '';

it('the policy labels Pods, and Why? names it when it changes or rejects one', async () => {
  const run = await Watched.boot({ controlPlanes: 1, workers: 1, version: '1.36' });
  const apply = (manifest: string) =>
    run.type(`echo ${textToBase64(manifest)} | base64 -d | kubectl apply -f -`, 'sleep 1');
  await apply(MANIFEST);
  await run.type('kubectl run own --image=nginx -l team=db', 'kubectl create deployment web --image=nginx', 'sleep 2');
  expect(await run.cluster.type('kubectl get pods -o jsonpath={..labels.team}')).toContain('db shop');
  const changed = 'The policy default-team changed metadata.labels.team in the request to create a new Pod.';
  expect(asked(run, 'pod web admission').says).toBe(changed);
  expect(asked(run, { kind: 'object', key: '/registry/mutatingadmissionpolicies/default-team' }).says).toBe(changed);

  const broken = MANIFEST.replace('"shop"', 'object.owner');
  await apply(broken);
  expect(await run.cluster.type('kubectl run bad --image=nginx')).toContain(
    `The pods "bad" is invalid: : policy 'default-team' with binding 'default-team' denied request: `,
  );
  expect(asked(run, 'command')).toMatchObject({
    says: 'The policy default-team denied the request to create Pod bad.',
    details: [expect.stringContaining('no such key: owner'), 'The binding default-team applies this policy.'],
  });

  await apply(broken.replace('spec:', 'spec:\n  failurePolicy: Ignore'));
  await run.type('kubectl run lucky --image=nginx');
  expect(asked(run, 'command admission').says).toContain('default-team failed, but failurePolicy Ignore allowed');
}, 120_000);
