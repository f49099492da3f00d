import { expect, it } from 'vitest';
import { createFakeClock } from '../../../client/fake-clock.ts';
import type { Env } from '../../../sim/env.ts';
import { createHarness, type Parsed } from '../harness.testing.ts';
import { openAuditLog } from './audit-log.ts';

const POLICY = `
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - { level: RequestResponse, verbs: [create], resources: [{ group: '', resources: [configmaps] }] }
  - { level: Metadata, namespaces: [default], resources: [{ group: '', resources: [pods, secrets] }] }
`;

const OPTIONS = { policyFile: '/policy.yaml', path: '-', maxSize: 100, maxBackup: 0 };

function open(policy: string): { readonly log: ReturnType<typeof openAuditLog>; readonly lines: string[] } {
  const lines: string[] = [];
  const { env } = createFakeClock('kube-apiserver');
  const disk = { read: (path: string) => (path === OPTIONS.policyFile ? policy : undefined) };
  const own = { disk: { value: disk }, print: { value: (line: string) => lines.push(line) } };
  return { log: openAuditLog(Object.create(env, own) as Env, OPTIONS), lines };
}

it('notes the requests that its policy names', async () => {
  const { log, lines } = open(POLICY);
  if (typeof log === 'string') throw new Error(log);
  const { call } = await createHarness({ flags: ['--authorization-mode=Node,RBAC'], audit: log });
  const spec = { containers: [{ name: 'c', image: 'nginx' }] };
  await call(
    'PATCH',
    '/api/v1/namespaces/default',
    { metadata: { labels: { 'pod-security.kubernetes.io/audit': 'baseline' } } },
    {
      'content-type': 'application/merge-patch+json',
    },
  );
  await call('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  await call('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name: 'settings' }, data: { a: 'b' } });
  await call('POST', '/api/v1/namespaces/default/pods', {
    metadata: { name: 'p' },
    spec: { ...spec, hostNetwork: true },
  });
  await call('DELETE', '/api/v1/namespaces/default/secrets/nothing');
  await call('GET', '/api/v1/nodes');
  const events = lines.map((line): Parsed => JSON.parse(line));
  expect(
    events.map(({ level, stage, verb, objectRef, responseStatus }) => [
      level,
      stage,
      verb,
      objectRef.resource,
      responseStatus.code,
    ]),
  ).toEqual([
    ['RequestResponse', 'ResponseComplete', 'create', 'configmaps', 201],
    ['Metadata', 'ResponseComplete', 'create', 'pods', 201],
    ['Metadata', 'ResponseComplete', 'delete', 'secrets', 404],
  ]);
  expect([events[0].requestObject.data, events[0].responseObject.data]).toEqual([{ a: 'b' }, { a: 'b' }]);
  expect(events[1].annotations).toEqual({
    'authorization.k8s.io/decision': 'allow',
    'authorization.k8s.io/reason': expect.any(String),
    'pod-security.kubernetes.io/audit-violations':
      'would violate PodSecurity "baseline:latest": host namespaces (hostNetwork=true)',
    'pod-security.kubernetes.io/enforce-policy': 'privileged:latest',
  });
});

it.each([
  ['', 1],
  ['omitManagedFields: true', 0],
])('logs managed fields unless the policy omits them: %j', async (setting, count) => {
  const { log, lines } = open(`${POLICY}${setting}\n`);
  if (typeof log === 'string') throw new Error(log);
  const { call } = await createHarness({ audit: log });
  await call('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name: 'settings' }, data: { a: 'b' } });
  const [event] = lines.map((line): Parsed => JSON.parse(line));
  expect(event.responseObject.metadata.name).toBe('settings');
  expect(event.responseObject.metadata.managedFields ?? []).toHaveLength(count);
});

it.each([
  ['kind: Policy', 'no kind "Policy" is registered for version ""'],
  ['apiVersion: audit.k8s.io/v1\nkind: Policy', 'loaded illegal policy with 0 rules'],
  [POLICY.replace('Metadata', 'Some'), 'rules[1].level: Unsupported value: "Some"'],
])('refuses the policy %j', (policy, problem) => {
  expect(open(policy).log).toContain(problem);
});

it('notes the failures and annotations of an admission policy', async () => {
  const { log, lines } = open(POLICY);
  if (typeof log === 'string') throw new Error(log);
  const { call, advance } = await createHarness({ audit: log });
  const path = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic';
  const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'] }];
  const auditAnnotations = [
    { key: 'name', valueExpression: 'request.name' },
    { key: 'none', valueExpression: 'null' },
  ];
  const spec = {
    matchConstraints: { resourceRules },
    validations: [{ expression: 'false', message: 'no' }],
    auditAnnotations,
  };
  await call('POST', `${path}ies`, { metadata: { name: 'p' }, spec });
  await call('POST', `${path}ybindings`, {
    metadata: { name: 'b' },
    spec: { policyName: 'p', validationActions: ['Audit'] },
  });
  await advance(100_000);
  expect((await call('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name: 'm' } })).status).toBe(201);
  const { annotations }: Parsed = JSON.parse(lines.at(-1) ?? '');
  expect([annotations['p/name'], annotations['p/none']]).toEqual(['m', undefined]);
  expect(JSON.parse(annotations['validation.policy.admission.k8s.io/validation_failure'])).toEqual([
    { message: 'no', policy: 'p', binding: 'b', expressionIndex: 0, validationActions: ['Audit'] },
  ]);
});
