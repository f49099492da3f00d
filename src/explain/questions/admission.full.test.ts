import { beforeAll, expect, test } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import { Watched } from '../headline/watched.testing.ts';
import { asked } from './asked.testing.ts';

let run: Watched;

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 1, controlPlaneNodes: false });
  await run.type('kubectl apply -f webhook.yaml', 'kubectl -n guard rollout status deployment guard', 'sleep 5');
}, 120_000);

test('names the webhook that changed a pod, also one of a controller', async () => {
  await run.type('kubectl create deployment web --image=nginx', 'kubectl create deployment web-api --image=nginx');
  await run.type('sleep 3');
  const answer = asked(run, 'pod web admission');
  expect(answer.says).toBe(
    'The webhook label.guard.example.org changed /metadata/labels/added-label in the request to create a new Pod.',
  );
  expect(answer.origin?.command).toContain('kubectl create deployment web');
});

test('names the webhook that denied a command, and its message', async () => {
  await run.cluster.type('kubectl run bad --image=nginx --labels=webhook-e2e-test=webhook-disallow');
  expect(asked(run, 'command')).toMatchObject({
    bad: true,
    says: 'The webhook check.guard.example.org denied the request to create Pod bad.',
    details: ['Message: the pod contains unwanted label;', 'It is defined in ValidatingWebhookConfiguration guard.'],
  });
});

test('tells of a dead webhook until it answers again, and only for the workload that it blocks', async () => {
  await run.type('kubectl -n guard scale deployment guard --replicas=0', 'sleep 3');
  await run.cluster.type('kubectl run late --image=nginx');
  expect(asked(run, 'command commit').says).toBe('No: the command changed nothing in etcd.');
  await run.type('kubectl scale deployment web-api --replicas=2');
  await run.until(
    /^The webhook label.guard.example.org is failing, so .* create pods. Its Service has no Ready Pods.$/,
  );
  await run.cluster.runFor(SECOND);
  const answer = asked(run, 'deployment web-api');
  expect(answer).toMatchObject({ bad: true, says: expect.stringContaining('label.guard.example.org failed') });
  expect(answer.details?.[0]).toBe('Its Service guard/guard has no Ready Pods.');
  expect(answer.origin?.command).toBe('kubectl -n guard scale deployment guard --replicas=0');
  expect(asked(run, 'deployment web-api state').details?.[0]).toContain('failed calling webhook');
  expect(() => asked(run, 'deployment web admission')).toThrow("doesn't apply");
  await run.type('kubectl -n guard scale deployment guard --replicas=1', 'kubectl rollout status deployment web-api');
  expect(run.headline.topic).not.toBe('webhook-fails');
  expect(asked(run, 'deployment web-api').says).toBe('All 2 desired Pods are Ready.');
}, 120_000);

test('says that a webhook blocks its own Pods, whichever object the question is about', async () => {
  const patch = (change: object): string =>
    `kubectl patch mutatingwebhookconfiguration guard --type=json -p '${JSON.stringify([{ path: '/webhooks/0/namespaceSelector', ...change }])}'`;
  await run.type(patch({ op: 'remove' }), 'kubectl -n guard scale deployment guard --replicas=0', 'sleep 3');
  await run.cluster.type('kubectl -n guard run other --image=nginx');
  const key = '/registry/mutatingwebhookconfigurations/guard';
  expect(asked(run, { kind: 'object', key }).details?.join()).not.toContain('blocking its own Pods');
  await run.type('kubectl -n guard scale deployment guard --replicas=1', 'sleep 3');
  for (const about of [key, '/registry/deployments/guard/guard'])
    expect(asked(run, { kind: 'object', key: about }).details?.join()).toContain('blocking its own Pods');
  const matchExpressions = [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['guard'] }];
  await run.type(patch({ op: 'replace', value: { matchExpressions } }));
  await run.type('kubectl -n guard rollout status deployment guard', 'sleep 3');
}, 120_000);

test('says that a stand-in will never answer, also on a port that it does not open', async () => {
  const image = 'webhook=quay.io/jetstack/cert-manager-webhook:v1.19.1';
  await run.type(`kubectl -n guard set image deployment guard ${image}`, 'sleep 20');
  await run.cluster.type('kubectl run next --image=nginx');
  expect(asked(run, 'command').details?.[0]).toMatch(/^Its Pod is a stand-in: Kubarium does not run the real program/);
}, 120_000);

test('names a policy and its binding', async () => {
  const head = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'no-maps' } };
  const rule = { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] };
  const spec = {
    matchConstraints: { resourceRules: [rule] },
    validations: [{ expression: 'false', message: 'never' }],
  };
  await run.apply(
    { ...head, kind: 'ValidatingAdmissionPolicy', spec },
    { ...head, kind: 'ValidatingAdmissionPolicyBinding', spec: { policyName: 'no-maps', validationActions: ['Deny'] } },
  );
  await run.type('sleep 2');
  await run.cluster.type('kubectl create configmap prices');
  expect(asked(run, 'command')).toMatchObject({
    says: 'The policy no-maps denied the request to create ConfigMap prices.',
    details: ['Message: never', 'The binding no-maps applies this policy.'],
  });
});
