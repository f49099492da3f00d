import { expect, it } from 'vitest';
import { NO_POLICY, policyOfLabels } from '../../../api/pod-security/index.ts';
import { createFakeClock } from '../../../client/fake-clock.ts';
import type { Env } from '../../../sim/env.ts';
import type { Harness } from '../harness.testing.ts';
import { createHarness } from '../harness.testing.ts';
import type { AdmissionConfiguration } from './configuration.ts';
import { readAdmissionConfiguration } from './configuration.ts';

const MAIN = `apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
- name: PodSecurity
  path: /pod-security.yaml`;
const PLUGIN = `apiVersion: pod-security.admission.config.k8s.io/v1
kind: PodSecurityConfiguration
defaults:
  enforce: baseline
  enforce-version: v1.34
exemptions:
  usernames: [ci]
  namespaces: [tools]`;

function read(files: Readonly<Record<string, string>>): Promise<AdmissionConfiguration | string> {
  const env = Object.create(createFakeClock('kube-apiserver').env, {
    disk: { value: { read: (path: string) => files[path], list: () => [] } },
    load: { value: (load: () => Promise<unknown>) => load() },
  }) as Env;
  return readAdmissionConfiguration(env, '/main.yaml');
}

function createPod({ call }: Harness, namespace: string, user: string): ReturnType<Harness['call']> {
  const pod = { metadata: { name: 'a' }, spec: { hostNetwork: true, containers: [{ name: 'a', image: 'a' }] } };
  const headers = { 'x-remote-user': user, 'x-remote-group': 'system:masters' };
  return call('POST', `/api/v1/namespaces/${namespace}/pods?dryRun=All`, pod, headers);
}

it("applies the server's defaults and exemptions", async () => {
  const admission = await read({ '/main.yaml': MAIN, '/pod-security.yaml': PLUGIN });
  if (typeof admission === 'string') throw new Error(admission);
  const harness = await createHarness({ admission });
  for (const name of ['default', 'tools'])
    for (const [path, object] of [
      ['namespaces', { metadata: { name } }],
      [`namespaces/${name}/serviceaccounts`, { metadata: { name: 'default' } }],
    ] as const)
      await harness.call('POST', `/api/v1/${path}`, object);
  const refused = await createPod(harness, 'default', 'ann');
  expect(refused.body.message).toBe(
    'pods "a" is forbidden: violates PodSecurity "baseline:v1.34": host namespaces (hostNetwork=true)',
  );
  expect((await createPod(harness, 'default', 'ci')).status).toBe(201);
  expect((await createPod(harness, 'tools', 'ann')).status).toBe(201);
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
  const headers = { 'content-type': 'application/merge-patch+json' };
  const labelled = await harness.call('PATCH', '/api/v1/namespaces/tools', { metadata: { labels } }, headers);
  expect(labelled.headers['warning']).toContain(
    'is exempt from Pod Security, and the policy (enforce=restricted:v1.34) will be ignored',
  );
});

it('refuses a wrong configuration', async () => {
  expect(await read({ '/main.yaml': MAIN })).toBe('open /pod-security.yaml: no such file or directory');
  expect(await read({ '/main.yaml': MAIN, '/pod-security.yaml': 'defaults: {enforce: strict}' })).toBe(
    'defaults.enforce: Invalid value: "strict": must be one of privileged, baseline, restricted',
  );
});

it.each([
  [{ enforce: 'restricted' }, 'restricted'],
  [{ enforce: 'restricted', warn: 'baseline' }, 'baseline'],
  [{ audit: 'restricted' }, 'privileged'],
])('warns in a namespace with %j about pods that are not %s', (modes, level) => {
  const labels = Object.entries(modes).map(([mode, value]) => [`pod-security.kubernetes.io/${mode}`, value]);
  expect(policyOfLabels(Object.fromEntries(labels), NO_POLICY).policy.warn.level).toBe(level);
});

it('keeps a pinned version of the warning when its level follows the enforced one', () => {
  const labels = {
    'pod-security.kubernetes.io/enforce': 'baseline',
    'pod-security.kubernetes.io/warn-version': 'v1.30',
  };
  expect(policyOfLabels(labels, NO_POLICY).policy.warn).toEqual({ level: 'baseline', version: 30 });
});
