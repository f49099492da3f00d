// Servers of both releases share one etcd and one thread, as they do during an upgrade.
import { beforeAll, describe, expect, it } from 'vitest';
import { SECOND } from '../../lib/time.ts';
import { parseRule } from './bootstrap/policy.ts';
import { createHarness, type ApiReply, type Harness } from './harness.testing.ts';
import { ruleFor } from './audit/policy.ts';
import { ANONYMOUS } from './auth.ts';
import { requestInfoOf } from './request-info.ts';

const CORE = '/api/v1/namespaces/default';
const NETWORKING = '/apis/networking.k8s.io/v1/namespaces/default';
const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const CLAIMS = '/apis/resource.k8s.io/v1/namespaces/default/resourceclaims';
const CONTAINER = { name: 'app', image: 'nginx' };
const LABEL = { metadata: { labels: { edited: 'yes' } } };
const PORTS = [{ port: 80 }];

let older: Harness;
let newer: Harness;

const named = (name: string, spec: object) => ({ metadata: { name }, spec });
const outcome = ({ status, body }: ApiReply): string => (status < 300 ? 'ok' : body.message);
const create = async (api: Harness, path: string, body: object) => outcome(await api.call('POST', path, body));
const patch = async (api: Harness, path: string, body: object, headers = {}) =>
  outcome(
    await api.call('PATCH', path, body, { 'content-type': 'application/strategic-merge-patch+json', ...headers }),
  );
const both = async (...request: Parameters<Harness['call']>) => [
  await older.call(...request),
  await newer.call(...request),
];
const dryRun = (path: string, body: object) => both('POST', `${path}?dryRun=All&fieldValidation=Strict`, body);
const containing = (text: string): unknown => expect.stringContaining(text);

async function grant(user: string, name: string, ...rules: string[]): Promise<void> {
  const binding = {
    metadata: { name },
    roleRef: { kind: 'ClusterRole', name },
    subjects: [{ kind: 'User', name: user }],
  };
  expect(await create(newer, `${RBAC}/clusterroles`, { metadata: { name }, rules: rules.map(parseRule) })).toBe('ok');
  expect(await create(newer, `${RBAC}/clusterrolebindings`, binding)).toBe('ok');
  await newer.advance(SECOND);
}

beforeAll(async () => {
  const flags = ['--authorization-mode=Node,RBAC'];
  older = await createHarness({ flags });
  await create(older, `${CORE}/serviceaccounts`, { metadata: { name: 'default' } });
  const annotations = { 'rbac.authorization.kubernetes.io/autoupdate': 'false' };
  await patch(older, `${RBAC}/clusterroles/system:monitoring`, { metadata: { annotations } });
  newer = await createHarness({ version: '1.36', flags, clock: older.clock, etcd: older.etcd });
});

describe('what a server publishes', () => {
  it.each([
    ['/version', 'v1.36.3'],
    ['/openapi/v3/apis/batch/v1', '"schedulingGroup"'],
    ['/apis/admissionregistration.k8s.io/v1', 'mutatingadmissionpolicies'],
    ['/openapi/v2', 'MutatingAdmissionPolicy'],
    ['/statusz', 'Paths: /flagz /healthz /livez /metrics /readyz /statusz /version\n'],
    ['/flagz', '\nauthorization-mode=Node,RBAC\n'],
    ['/livez?verbose', '[+]poststarthook/storage-readiness ok'],
  ])('follows its release at %s', async (path, part) => {
    expect((await both('GET', path)).map(({ text }) => text.includes(part))).toEqual([false, true]);
  });

  it('marks the default IngressClass and adds the architecture to Nodes', async () => {
    const classes = '/apis/networking.k8s.io/v1/ingressclasses';
    const annotations = { 'ingressclass.kubernetes.io/is-default-class': 'true' };
    await create(older, classes, { metadata: { name: 'web', annotations }, spec: { controller: 'a.io/b' } });
    await create(older, '/api/v1/nodes', {
      ...named('n', {}),
      status: { nodeInfo: { kernelVersion: '6.8', architecture: 'amd64' } },
    });
    const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io';
    const cells = async (path: string, column: number) =>
      (await both('GET', path, undefined, { accept })).map(({ body }) => body.rows[0].cells[column]);
    expect(await cells(classes, 0)).toEqual(['web', 'web (default)']);
    expect(await cells('/api/v1/nodes', 8)).toEqual(['6.8', '6.8 (amd64)']);
  });

  it('reports the deprecated APIs that were requested from it', async () => {
    await older.call('GET', `${CORE}/endpoints`);
    const sample = 'deprecated_apis{group="",removed_release="",resource="endpoints",subresource="",version="v1"} 1';
    expect((await both('GET', '/metrics')).map(({ text }) => text.includes(sample))).toEqual([true, false]);
  });
});

describe('validation', () => {
  it('rejects a field of a later release, and drops it where its gate is off', async () => {
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      ...named('gang', { containers: [CONTAINER], schedulingGroup: { podGroupName: 'a' } }),
    };
    const created = await dryRun(`${CORE}/pods`, pod);
    expect(created.map(outcome)).toEqual([containing('unknown field "spec.schedulingGroup"'), 'ok']);
    const applied = await both('PATCH', `${CORE}/pods/gang?fieldManager=test`, pod, {
      'content-type': 'application/apply-patch+yaml',
    });
    expect(applied.map(outcome)).toEqual([containing('.spec.schedulingGroup: field not declared in schema'), 'ok']);
    for (const replies of [created, applied]) expect(replies[1]?.body.spec).not.toHaveProperty('schedulingGroup');
  });

  it.each([
    ['192.168.0.5/24', 'must not have bits set beyond the prefix length'],
    ['2001:db8::1/64', 'must not have bits set beyond the prefix length'],
    ['010.0.0.0/8', 'must not have leading 0s in IP or prefix length'],
    ['::ffff:1.2.3.0/120', 'must not have an IPv4-mapped IPv6 address'],
    ['nonsense', 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'],
  ])('rejects the range %s', async (range, detail) => {
    const spec = { type: 'LoadBalancer', ports: PORTS, loadBalancerSourceRanges: [range, ' 0.0.0.0/0', '::1/128'] };
    expect(await create(newer, `${CORE}/services`, named('lb', spec))).toBe(
      `Service "lb" is invalid: spec.LoadBalancerSourceRanges[0]: Invalid value: "${range}": ${detail}`,
    );
  });

  it('keeps an ambiguous range that was stored before the upgrade', async () => {
    const path = `${NETWORKING}/networkpolicies`;
    const policy = (...ranges: string[]) =>
      named('office', { ingress: [{ from: ranges.map((cidr) => ({ ipBlock: { cidr } })) }] });
    expect(await create(older, path, policy('10.0.0.5/24'))).toBe('ok');
    expect(await patch(newer, `${path}/office`, policy('10.1.0.0/24', '10.0.0.5/24'))).toBe('ok');
    expect(await patch(newer, `${path}/office`, policy('10.0.0.6/24'))).toContain(
      'spec.ingress[0].from[0].ipBlock.cidr',
    );
  });

  const restartPolicyRules = [{ action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [3] } }];
  it.each([
    [`${CORE}/services`, { ports: PORTS }, 'DNS-1035'],
    [`${NETWORKING}/ingresses`, { defaultBackend: { service: { name: '2048', port: { number: 80 } } } }, 'DNS-1035'],
    [
      `${CORE}/pods`,
      { containers: [{ ...CONTAINER, restartPolicy: 'Never', restartPolicyRules }] },
      'supported values: "Restart"',
    ],
  ])('lets 1.35 update what only 1.36 can create in %s', async (path, spec, error) => {
    expect((await both('POST', path, named('2048', spec))).map(outcome)).toEqual([containing(error), 'ok']);
    expect(await patch(older, `${path}/2048`, LABEL)).toBe('ok');
  });

  const resizePolicy = [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }];
  it.each([
    ['IPv4-mapped', { hostAliases: [{ ip: '::ffff:1.2.3.4' }] }],
    ['non-sidecar initContainers', { initContainers: [{ ...CONTAINER, name: 'init', resizePolicy }] }],
  ])('has a new rule for Pods: %s', async (error, spec) => {
    const replies = await dryRun(`${CORE}/pods`, named('a', { containers: [CONTAINER], ...spec }));
    expect(replies.map(outcome)).toEqual(['ok', containing(error)]);
  });

  it.each([
    [`${CORE}/services`, { ports: PORTS, externalIPs: ['192.0.2.1'] }, 'spec.externalIPs is deprecated'],
    ['/apis/resource.k8s.io/v1/deviceclasses', { extendedResourceName: 'a.io/gpu' }, 'does not simulate extended'],
  ])('warns in %s', async (path, spec, warning) => {
    const replies = await dryRun(path, named('a', spec));
    expect(replies.map(({ headers }) => headers['warning'])).toEqual([undefined, containing(warning)]);
  });

  it("changes a Job's resources only while it is suspended", async () => {
    const path = '/apis/batch/v1/namespaces/default/jobs';
    const job = (suspend: boolean, cpu: string, image = 'nginx') =>
      named('queued', {
        suspend,
        template: {
          spec: { restartPolicy: 'Never', containers: [{ name: 'app', image, resources: { requests: { cpu } } }] },
        },
      });
    await create(older, path, job(true, '1'));
    expect(await patch(older, `${path}/queued`, job(true, '2'))).toContain('field is immutable');
    expect(await patch(newer, `${path}/queued`, job(true, '1', 'httpd'))).toContain('field is immutable');
    expect(await patch(newer, `${path}/queued`, job(false, '2'))).toBe('ok');
    expect(await patch(newer, `${path}/queued`, job(false, '3'))).toContain('field is immutable');
  });

  it('resizes Pod-level resources and init containers', async () => {
    const sized = (cpu: string) => {
      const resources = { requests: { cpu } };
      return named('sized', {
        resources,
        containers: [CONTAINER],
        initContainers: [{ ...CONTAINER, name: 'init', resources }],
      });
    };
    const path = `${CORE}/pods/sized/resize`;
    await create(older, `${CORE}/pods`, sized('1'));
    expect(await patch(older, path, sized('2'))).toContain('resize of pods with pod-level resources is forbidden');
    expect(await patch(newer, path, sized('2'))).toBe('ok');
    expect((await newer.call('GET', path)).body).toMatchObject(sized('2'));
    expect(await patch(newer, path, { spec: { resources: null } })).toContain('pod-level resources cannot be removed');
  });

  it('checks the range of an int32 in a custom resource', async () => {
    const openAPIV3Schema = { type: 'object', properties: { size: { type: 'integer', format: 'int32' } } };
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }];
    const spec = { group: 'a.io', scope: 'Cluster', names: { plural: 'trees', kind: 'Tree' }, versions };
    const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    await create(newer, definitions, named('trees.a.io', spec));
    await newer.advance(2 * SECOND);
    const tree = { apiVersion: 'a.io/v1', kind: 'Tree', metadata: { name: 'oak' }, size: 2_147_483_648 };
    expect((await dryRun('/apis/a.io/v1/trees', tree)).map(outcome)).toEqual([
      'ok',
      containing('with format int32 in size'),
    ]);
  });

  it("warns about an unknown integer format, and keeps a status writer out of a custom resource's labels", async () => {
    const openAPIV3Schema = { type: 'object', properties: { size: { type: 'integer', format: 'uint8' } } };
    const version = {
      name: 'v1',
      served: true,
      storage: true,
      schema: { openAPIV3Schema },
      subresources: { status: {} },
    };
    const spec = { group: 'a.io', scope: 'Cluster', names: { plural: 'ferns', kind: 'Fern' }, versions: [version] };
    const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    const replies = await dryRun(definitions, named('ferns.a.io', spec));
    expect(replies.map(({ headers }) => headers['warning'])).toEqual([undefined, containing('uint8')]);
    await create(newer, definitions, named('ferns.a.io', spec));
    await newer.advance(2 * SECOND);
    const fern = (color: string) => ({
      apiVersion: 'a.io/v1',
      kind: 'Fern',
      metadata: { name: 'a', labels: { color } },
    });
    await create(newer, '/apis/a.io/v1/ferns', fern('green'));
    await newer.advance(SECOND);
    const headers = { 'content-type': 'application/apply-patch+yaml' };
    const applied = await both('PATCH', '/apis/a.io/v1/ferns/a/status?fieldManager=operator', fern('brown'), headers);
    expect(applied.map(outcome)).toEqual([containing('conflict'), 'ok']);
  });
});

describe('authorization', () => {
  it('adds new permissions to the default roles, unless they opt out', async () => {
    expect((await newer.call('GET', `${RBAC}/clusterroles/system:kube-scheduler`)).text).toContain(
      'resourceclaims/binding',
    );
    expect((await newer.call('GET', `${RBAC}/clusterroles/system:monitoring`)).text).not.toContain('/flagz');
  });

  it("needs a permission for each part of a claim's status", async () => {
    await create(
      older,
      CLAIMS,
      named('gpu', { devices: { requests: [{ name: 'a', exactly: { deviceClassName: 'gpu' } }] } }),
    );
    await grant('driver', 'status', 'patch resource.k8s.io resourceclaims/status');
    const device = { driver: 'a.io', pool: 'p', device: 'd' };
    const allocation = { devices: { results: [{ request: 'a', ...device }] } };
    const write = (user: string, status: object) =>
      patch(newer, `${CLAIMS}/gpu/status`, { status }, { 'x-remote-user': user });
    expect(await write('driver', { allocation })).toContain('requires resource="resourceclaims/binding"');
    expect(await write('system:kube-scheduler', { allocation })).toBe('ok');
    expect(await write('driver', { devices: [device] })).toContain('verb="[arbitrary-node:patch]"');
    await grant('driver', 'devices', 'arbitrary-node:patch resource.k8s.io resourceclaims/driver a.io');
    expect(await write('driver', { devices: [device] })).toBe('ok');
  });

  it('limits impersonation to the granted identities and requests', async () => {
    await grant('owner', 'everything', '* * *');
    await grant(
      'deputy',
      'deputy',
      'impersonate:user-info authentication.k8s.io users,groups owner,system:masters',
      'impersonate-on:user-info:list core pods',
    );
    const list = async (plural: string, more = {}) =>
      (
        await both('GET', `${CORE}/${plural}`, undefined, {
          'x-remote-user': 'deputy',
          'impersonate-user': 'owner',
          ...more,
        })
      ).map(({ status }) => status);
    expect(await list('pods')).toEqual([403, 200]);
    expect(await list('secrets')).toEqual([403, 403]);
    expect(await list('pods', { 'impersonate-user': 'system:kube-scheduler' })).toEqual([403, 403]);
    expect(await list('pods', { 'impersonate-group': 'system:masters' })).toEqual([403, 403]);
  });
});

it('audits every group for "*", and limits the rotated logs', () => {
  const policy = { rules: [{ level: 'Metadata', resources: [{ group: '*' }] }] } as const;
  const info = requestInfoOf('GET', CLAIMS, new URLSearchParams());
  const servers = [older.server, newer.server];
  expect(servers.map(({ release }) => ruleFor(policy, ANONYMOUS, info, release).level)).toEqual(['None', 'Metadata']);
  expect(servers.map(({ options }) => options.audit.maxBackup)).toEqual([0, 100]);
});
