// Flags that change the answers of the server.
import { describe, expect, it } from 'vitest';
import { createHarness } from './harness.testing.ts';

const ANONYMOUS = { 'x-remote-user': '' };
const PODS = '/api/v1/namespaces/default/pods';
const container = { name: 'c', image: 'nginx' };
const privileged = { ...container, securityContext: { privileged: true } };

async function withAccount(...flags: string[]) {
  const harness = await createHarness({ flags });
  await harness.call('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  return harness;
}

describe('a request without credentials', () => {
  it.each([
    [['--authorization-mode=Node,RBAC'], 200, 403],
    [['--authorization-mode=Node,RBAC', '--anonymous-auth=false'], 401, 401],
    [['--authorization-mode=RBAC,AlwaysAllow'], 401, 401],
    [[], 401, 401],
  ])('with %j gets %i for the version and %i for Secrets', async (flags, version, secrets) => {
    const harness = await createHarness({ flags });
    expect((await harness.call('GET', '/version', undefined, ANONYMOUS)).status).toBe(version);
    expect((await harness.call('GET', '/api/v1/secrets', undefined, ANONYMOUS)).status).toBe(secrets);
    expect((await harness.call('GET', '/api/v1/secrets')).status).toBe(200);
  });
});

it('--allow-privileged=false refuses privileged containers in pods and templates', async () => {
  const { call } = await withAccount('--allow-privileged=false');
  const refusal = (path: string) => `${path}.securityContext.privileged: Forbidden: disallowed by cluster policy`;
  const spec = { containers: [container], initContainers: [{ ...privileged, name: 'i' }] };
  const pod = await call('POST', PODS, { metadata: { name: 'a' }, spec });
  expect([pod.status, pod.body.message]).toEqual([422, `Pod "a" is invalid: ${refusal('spec.initContainers[0]')}`]);

  const path = '/apis/apps/v1/namespaces/default/deployments';
  const labels = { app: 'a' };
  const deployment = (only: object) => ({
    metadata: { name: 'a' },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers: [only] } } },
  });
  expect((await call('POST', path, deployment(container))).status).toBe(201);
  const changed = await call('PUT', `${path}/a`, deployment(privileged));
  expect(changed.body.message).toContain(refusal('spec.template.spec.containers[0]'));
});

it('the default tolerations last as long as their flags say', async () => {
  const { call } = await withAccount(
    '--default-not-ready-toleration-seconds=20',
    '--default-unreachable-toleration-seconds=0',
  );
  const { body } = await call('POST', PODS, { metadata: { name: 'a' }, spec: { containers: [privileged] } });
  expect(body.spec.tolerations).toMatchObject([
    { key: 'node.kubernetes.io/not-ready', tolerationSeconds: 20 },
    { key: 'node.kubernetes.io/unreachable', tolerationSeconds: 0 },
  ]);
});
