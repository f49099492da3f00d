// Applies the manual's admission policy to a cluster.
import { expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { textToBase64 } from '../../lib/base64.ts';
import { SECOND } from '../../sim/env.ts';
import { readPage } from './pages.testing.ts';

const MANIFEST = /^## Policies$[\s\S]*?^```yaml\n([\s\S]*?)^```/m.exec(readPage('admission.md'))?.[1] ?? '';

it('the policy denies, and the controller manager checks its types', async () => {
  const cluster = new Cluster({ seed: 1, topology: { controlPlanes: 1, workers: 1 } });
  expect(await cluster.boot()).toBe(true);
  const statusAfter = async (manifest: string): Promise<unknown> => {
    await cluster.type(`echo ${textToBase64(manifest)} | base64 -d | kubectl apply -f -`);
    await cluster.runFor(2 * SECOND);
    return JSON.parse(await cluster.type('kubectl get validatingadmissionpolicy few-replicas -o jsonpath={.status}'));
  };
  expect(await statusAfter(MANIFEST)).toEqual({ observedGeneration: 1, typeChecking: {} });
  expect(await cluster.type('kubectl create deployment crowd --image=nginx --replicas=7')).toContain(
    'denied request: at most 3 replicas',
  );
  expect(await cluster.type('kubectl create deployment few --image=nginx --replicas=0')).toContain('created');
  expect(await cluster.type('kubectl scale deployment few --replicas=4')).toContain('scaled');

  const wrong = 'object.spec.replica == object.metadata.labels.a';
  const confused = MANIFEST.replace(/object\.spec.*/, wrong).replace('+ params.data.most', '+ object.spec.replicas');
  const start = 'apps/v1, Kind=Deployment: ERROR: <input>:1:12:';
  expect(await statusAfter(confused)).toEqual({
    observedGeneration: 2,
    typeChecking: {
      expressionWarnings: [
        {
          fieldRef: 'spec.validations[0].expression',
          warning: `${start} undefined field 'replica'\n | ${wrong}\n | ...........^\n`,
        },
        {
          fieldRef: 'spec.validations[0].messageExpression',
          warning: expect.stringContaining(`${start} found no matching overload for '_+_' applied to '(string, int)'`),
        },
      ],
    },
  });
  const repaired = await statusAfter(MANIFEST);
  expect(repaired).toMatchObject({ observedGeneration: 3 });
  expect(repaired).not.toHaveProperty('typeChecking.expressionWarnings');
}, 120_000);
