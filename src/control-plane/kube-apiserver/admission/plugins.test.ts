// Rules that the recorded sample in verification/comparison doesn't reach.
import { expect, it } from 'vitest';
import { POD as POD_KIND } from '../../../api/kinds/index.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import { SECOND } from '../../../lib/time.ts';
import { createHarness } from '../harness.testing.ts';
import type { AdmissionAttributes, Server } from '../server.ts';
import { alwaysPullImages } from './optional/always-pull-images.ts';

const NAMESPACE = '/api/v1/namespaces/team';
const POD = `${NAMESPACE}/pods/web`;
const WEB = { name: 'web', image: 'nginx' };
const named = (name: string, fields: object = {}) => ({ metadata: { name }, ...fields });

/** Returns a function that sends a request to a server with the namespace `team` and its Pod `web`. */
async function setUp(spec: object = {}) {
  const { call, advance } = await createHarness();
  const send = async (method: string, path: string, body?: object) => {
    const headers = {
      'content-type': method === 'PATCH' ? 'application/strategic-merge-patch+json' : 'application/json',
    };
    const reply = await call(method, path, body, headers);
    await advance(SECOND);
    return reply.body;
  };
  await send('POST', '/api/v1/namespaces', named('team'));
  await send('POST', `${NAMESPACE}/serviceaccounts`, named('default'));
  await send('POST', `${NAMESPACE}/pods`, named('web', { spec: { containers: [WEB], ...spec } }));
  return send;
}

it('rejects evictions, bindings and tokens in a terminating namespace, and updates once it is gone', async () => {
  const send = await setUp();
  await send('DELETE', NAMESPACE);
  for (const [path, body] of [
    [`${POD}/eviction`, { apiVersion: 'policy/v1', kind: 'Eviction' }],
    [`${POD}/binding`, { target: { name: 'worker' } }],
  ] as const)
    expect((await send('POST', path, named('web', body))).message).toContain('because it is being terminated');
  expect((await send('POST', `${NAMESPACE}/serviceaccounts/default/token`, { spec: {} })).code).toBe(403);
  const label = (value: string) => send('PATCH', POD, { metadata: { labels: { value } } });
  expect((await label('a')).kind).toBe('Pod');
  await send('PUT', `${NAMESPACE}/finalize`, { ...(await send('GET', NAMESPACE)), spec: { finalizers: [] } });
  expect((await label('b')).message).toBe('namespaces "team" not found');
});

it('charges a quota when a Pod enters its scope, and for the old size until a resize is done', async () => {
  const sized = (cpu: string) => ({ ...WEB, resources: { requests: { cpu } } });
  const send = await setUp({ containers: [sized('2')] });
  const [quota, hard] = [`${NAMESPACE}/resourcequotas/jobs`, { cpu: '3' }];
  await send('POST', `${NAMESPACE}/resourcequotas`, named('jobs', { spec: { hard, scopes: ['Terminating'] } }));
  await send('PATCH', `${quota}/status`, { status: { hard, used: { cpu: '0' } } });
  await send('PATCH', `${POD}/status`, { status: { containerStatuses: [sized('2')] } });
  const usageAfter = async (path: string, spec: object) => {
    await send('PATCH', path, { spec });
    return (await send('GET', quota)).status.used.cpu;
  };
  expect(await usageAfter(POD, { activeDeadlineSeconds: 60 })).toBe('2');
  expect(await usageAfter(`${POD}/resize`, { containers: [sized('1')] })).toBe('2');
  expect(await usageAfter(`${POD}/resize`, { containers: [sized('3')] })).toBe('3');
});

it("charges a quota for Pod-level requests and for a ResourceClaim's devices", async () => {
  const send = await setUp();
  const devices = 'gpu.deviceclass.resource.k8s.io/devices';
  const [quota, hard] = [`${NAMESPACE}/resourcequotas/team`, { cpu: '3', [devices]: '4' }];
  await send('POST', `${NAMESPACE}/resourcequotas`, named('team', { spec: { hard } }));
  await send('PATCH', `${quota}/status`, { status: { hard, used: { cpu: '0', [devices]: '0' } } });
  const spec = { resources: { requests: { cpu: '1' } }, containers: [WEB] };
  await send('POST', `${NAMESPACE}/pods`, named('new', { spec }));
  const requests = [{ name: 'gpus', exactly: { deviceClassName: 'gpu', count: 2 } }];
  const claims = '/apis/resource.k8s.io/v1/namespaces/team/resourceclaims';
  await send('POST', claims, named('new', { spec: { devices: { requests } } }));
  expect((await send('GET', quota)).status.used).toEqual({ cpu: '1', [devices]: '2' });
});

it('admits a Pod beside a LimitRange without limits', async () => {
  const send = await setUp();
  await send('POST', `${NAMESPACE}/limitranges`, named('empty', {}));
  expect(await send('POST', `${NAMESPACE}/pods`, named('new', { spec: { containers: [WEB] } }))).toMatchObject({
    kind: 'Pod',
  });
});

it('lets a claim that a newer LimitRange forbids lose its finalizer', async () => {
  const send = await setUp();
  const path = `${NAMESPACE}/persistentvolumeclaims`;
  await send(
    'POST',
    path,
    named('big', { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '5Gi' } } } }),
  );
  const limits = [{ type: 'PersistentVolumeClaim', max: { storage: '2Gi' } }];
  await send('POST', `${NAMESPACE}/limitranges`, named('sizes', { spec: { limits } }));
  const release = () => send('PATCH', `${path}/big`, { metadata: { finalizers: null } });
  expect((await release()).message).toContain('maximum storage usage per PersistentVolumeClaim is 2Gi');
  await send('DELETE', `${path}/big`);
  await release();
  expect((await send('GET', `${path}/big`)).code).toBe(404);
});

it("rejects a volume or an ephemeral container with a Secret that the ServiceAccount doesn't list", async () => {
  const send = await setUp();
  const annotations = { 'kubernetes.io/enforce-mountable-secrets': 'true' };
  await send('PATCH', `${NAMESPACE}/serviceaccounts/default`, { metadata: { annotations } });
  const spec = { containers: [WEB], volumes: [{ name: 'data', secret: { secretName: 'other' } }] };
  expect((await send('POST', `${NAMESPACE}/pods`, named('new', { spec }))).message).toContain(
    'is forbidden: volume with secret.secretName="other" is not allowed',
  );
  const ephemeralContainers = [{ name: 'debugger', image: 'busybox', envFrom: [{ secretRef: { name: 'other' } }] }];
  expect((await send('PATCH', `${POD}/ephemeralcontainers`, { spec: { ephemeralContainers } })).message).toBe(
    'ephemeral container debugger with envFrom referencing secret.secretName="other" is not allowed because service account default does not reference that secret',
  );
});

it('allows only one default PriorityClass', async () => {
  const send = await setUp();
  const create = () =>
    send('POST', '/apis/scheduling.k8s.io/v1/priorityclasses', named('usual', { value: 1, globalDefault: true }));
  await create();
  expect((await create()).message).toContain('PriorityClass usual is already marked as default.');
});

it("overwrites a Pod's zone label with its Node's", async () => {
  const send = await setUp();
  const inZone = (name: string, zone: string) => ({
    metadata: { name, labels: { 'topology.kubernetes.io/zone': zone } },
  });
  await send('POST', '/api/v1/nodes', inZone('worker', 'a'));
  const spec = { nodeName: 'worker', containers: [WEB] };
  expect(await send('POST', `${NAMESPACE}/pods`, { ...inZone('placed', 'b'), spec })).toMatchObject(
    inZone('placed', 'a'),
  );
  await send('POST', `${POD}/binding`, { ...inZone('web', 'b'), target: { name: 'worker' } });
  expect(await send('GET', POD)).toMatchObject(inZone('web', 'a'));
});

it.each(['resize', 'ephemeralcontainers'])('ignores labels sent to the %s subresource', async (subresource) => {
  const send = await setUp();
  const { metadata } = await send('PATCH', `${POD}/${subresource}`, { metadata: { labels: { added: 'yes' } } });
  expect([metadata.name, metadata.labels]).toEqual(['web', undefined]);
});

it('makes image volumes pull their image under AlwaysPullImages', async () => {
  const pod = named('web', { spec: { containers: [WEB], volumes: [{ name: 'data', image: { reference: 'nginx' } }] } });
  const attributes = { operation: 'CREATE', kind: POD_KIND, subresource: '' } as AdmissionAttributes;
  expect(await alwaysPullImages.admit?.({} as Server, attributes, pod as KubeObject, undefined)).toMatchObject({
    spec: { volumes: [{ image: { pullPolicy: 'Always' } }] },
  });
});
