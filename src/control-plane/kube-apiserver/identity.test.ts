import { expect, it } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import { createHarness, type Harness } from './harness.testing.ts';
import { EtcdFailure } from './storage/etcd-client.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const SERVICES = '/api/v1/namespaces/default/services';
const GENERATED = { metadata: { generateName: 'job-' } };

/** Another API server of the same cluster. Without controllers, it knows nothing of earlier deletions. */
const beside = ({ clock, etcd }: Harness) => createHarness({ clock, etcd, controllers: false });

async function create(server: Harness): Promise<string> {
  const { metadata } = (await server.call('POST', MAPS, GENERATED)).body;
  return `${metadata.name} ${metadata.uid}`;
}

const sequence: string[] = [];
const alone = await createHarness();
while (sequence.length < 30) sequence.push(await create(alone));

it('never gives a generated name again, whichever server answers', async () => {
  const first = await createHarness();
  const made: string[] = [];
  for (const server of [first, first, await beside(first), undefined, undefined]) {
    made.push(await create(server ?? (await beside(first))));
    await first.call('DELETE', `${MAPS}/${made.at(-1)?.split(' ')[0]}`);
  }
  expect(new Set(sequence).size).toBe(30);
  expect(made).toEqual(sequence.slice(0, 5));
});

it('uses no name up for a dry run, an invalid object or a failed write', async () => {
  const server = await createHarness();
  expect((await server.call('POST', `${MAPS}?dryRun=All`, GENERATED)).status).toBe(201);
  expect((await server.call('POST', MAPS, { ...GENERATED, data: { 'a b': '' } })).status).toBe(422);
  server.etcd.failure = new EtcdFailure('Unavailable', 'etcdserver: request timed out');
  expect((await server.call('POST', MAPS, GENERATED)).status).toBeGreaterThanOrEqual(500);
  server.etcd.failure = undefined;
  await server.advance(5 * SECOND);
  expect([await create(server), await create(server)]).toEqual(sequence.slice(0, 2));
});

it('gives the same names to a burst through three servers', async () => {
  const first = await createHarness();
  const servers = [first, await beside(first), await beside(first)];
  const made = await Promise.all(sequence.map((_, index) => create(servers[index % 3] ?? first)));
  expect(made.sort()).toEqual([...sequence].sort());
});

it.each([
  ['POST', SERVICES, {}],
  ['PATCH', `${SERVICES}/web?fieldManager=test`, { 'content-type': 'application/apply-patch+yaml' }],
])('gives a Service that %s creates again a new uid, address and port', async (method, path, headers) => {
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { type: 'NodePort', ports: [{ port: 80 }] },
  };
  const tell = async (isRestarted: boolean): Promise<unknown[]> => {
    const first = await createHarness();
    const values: unknown[] = [];
    for (let round = 0; round < 3; round++) {
      const server = isRestarted ? await beside(first) : first;
      const { metadata, spec } = (await server.call(method, path, service, headers)).body;
      values.push(metadata.uid, spec.clusterIP, spec.ports[0].nodePort);
      await server.call('DELETE', `${SERVICES}/web`);
    }
    return values;
  };
  const values = await tell(false);
  expect(new Set(values).size).toBe(9);
  expect(await tell(true)).toEqual(values);
});
