import { beforeAll, expect, it } from 'vitest';
import { Cluster, DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { partsOfKey, readAs } from '../../observe/store/stored.ts';
import { pictureAt } from '../stores/past.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';
import { actionsOf } from './command-lines.ts';
import { appsOf } from '../apps/apps.ts';
import { podsOfRow } from '../apps/model.ts';
import { custom, DEFINE, ODD_POD, OPERATE } from './custom-kinds.testing.ts';
import { completeLine } from '../terminal/complete.ts';
import { manifestSchema } from '../editor/yaml-schema.ts';
import { chainOfCommand } from '../follow/follow.ts';
import { explain, QUESTIONS } from '../../explain/questions/index.ts';
import { controllerOf } from '../../explain/subject.ts';
import { definitionsIn } from '../../observe/selectors/custom-resources.ts';
import { writeText } from '../../observe/selectors/write-text.ts';

const topology = parseTopology({ controlPlanes: 1, workers: 1 });
const machines = machinesOf(topology).hosts;
const model = createModel();
const { world, history } = model;
const cluster = new Cluster({ topology, onTrace: (events) => events.forEach((event) => foldEvent(model, event)) });

const BLOG = '/registry/example.org/sites/default/blog';
const PEA = '/registry/example.org/pods/default/pea';
const DEPLOYMENT = '/registry/deployments/default/blog';
const rows = () => appsOf(world, history, machines, { namespaces: {}, believer: undefined }).rows;
const ask = (key: string, name: string) =>
  explain({ world, history, epoch: DEFAULT_EPOCH }, { kind: 'object', key }, name);
const writes = (key: string) =>
  (history.byKey.get(key) ?? []).map((write) => Object.values(writeText(history, write)).join(': '));
let beforeKinds = 0;

async function type(...lines: string[]): Promise<void> {
  for (const line of lines) expect(await cluster.type(line, 3 * MINUTE)).not.toMatch(/error/i);
  await cluster.runFor(8 * SECOND);
}

beforeAll(async () => {
  await cluster.boot();
  beforeKinds = world.now;
  await cluster.runFor(SECOND);
  await type(...DEFINE, ...OPERATE);
  await type(ODD_POD, custom('Site', 'blog', { spec: { copies: 1, colour: 'red' } }));
});

it('reads the keys of custom resources and of their definitions', () => {
  expect(partsOfKey(PEA)).toEqual({ resource: 'pods.example.org', namespace: 'default', name: 'pea' });
  expect(partsOfKey('/registry/example.org/moons/io')).toEqual({ resource: 'moons.example.org', name: 'io' });
  const definition = '/registry/apiextensions.k8s.io/customresourcedefinitions/sites.example.org';
  expect(partsOfKey(definition)).toEqual({ resource: 'customresourcedefinitions', name: 'sites.example.org' });
  expect(ask(definition, 'state')?.says).toBe(
    'The API servers serve the kind Site. etcd stores 1 object of this kind.',
  );
});

it('leads from a change of a custom resource through the operator to its Deployment', async () => {
  expect(ask(DEPLOYMENT, 'creator')?.says).toMatch(/^The pod operator created it at .*, after you typed kubectl apply/);
  await type(`kubectl patch site blog --type=merge -p '{"spec":{"copies":2}}'`);
  const steps = ask(DEPLOYMENT, 'state')?.steps.map(({ says }) => `${says.who} ${says.code ?? says.does}`);
  expect(steps).toEqual(
    expect.arrayContaining([
      expect.stringContaining('you kubectl patch site blog'),
      'pod operator patches this Deployment: replicas 1 → 2',
    ]),
  );
  expect(chainOfCommand(model, history.chains.list.at(-1)?.id).steps.map(({ says }) => says)).toContain(
    'The pod operator on worker-1 gets a watch event from the API server, and changes Deployment blog (replicas 1 → 2).',
  );
  expect(writes(BLOG)).toEqual(['Site blog: created by you', 'Site blog: Ready is True', 'Site blog: copies 1 → 2']);
  expect(ask(BLOG, 'state')).toMatchObject({
    says: 'It reports this status: Ready.',
    details: ['It owns Deployment blog.'],
  });
});

it('shows a custom resource above the workload that it owns', () => {
  const row = rows().find(({ key }) => key === DEPLOYMENT);
  expect(row?.parent).toEqual({ key: BLOG, kind: 'Site', name: 'blog', state: 'Ready', bad: false });
  expect(rows().map(({ key }) => key)).not.toContain(BLOG);
  const [pod] = row === undefined ? [] : podsOfRow(row);
  expect([controllerOf(world, pod?.key ?? ''), controllerOf(world, DEPLOYMENT)]).toEqual([DEPLOYMENT, BLOG]);
});

it('does not take a custom kind for the built-in one with its name', async () => {
  expect(rows().find(({ key }) => key === PEA)).toMatchObject({ name: 'pea', state: 'peas 3' });
  expect(actionsOf(world, machines, { kind: 'object', key: PEA })?.buttons).toEqual([
    { label: 'Edit', commands: ['kubectl edit pods.example.org/pea'] },
  ]);
  await type(`kubectl patch pods.example.org pea --type=merge -p '{"spec":{"nodeName":"b"}}'`);
  expect(writes(PEA).at(-1)).toBe('Pod (example.org) pea: nodeName b');
  const stored = world.objects.get(PEA) ?? expect.fail('no pea');
  expect(readAs('pods', stored)).toEqual({});
  const answered = QUESTIONS.filter(({ name }) => ask(PEA, name) !== undefined).map(({ name }) => name);
  expect(answered).toContain('creator');
  expect(answered).not.toContain('placement');
  expect([...model.checks.broken.values()]).toEqual([]);
  expect(completeLine('kubectl get pods p', world).choices).toEqual([]);
  expect(completeLine('kubectl get pods.', world).insert).toBe('example.org ');
  expect(completeLine('kubectl get pods.example.org p', world).insert).toBe('ea ');
  expect(completeLine('kubectl edit site/', world).insert).toBe('blog ');
});

it('puts the pods of a custom resource into its row, and many idle objects into one', async () => {
  const uid = await cluster.type('kubectl get pods.example.org pea -o jsonpath={.metadata.uid}', MINUTE);
  const owner = { apiVersion: 'example.org/v1', kind: 'Pod', name: 'pea', uid: uid.trim(), controller: true };
  const overrides = JSON.stringify({ metadata: { ownerReferences: [owner] } });
  await type(
    `kubectl run seed --image=nginx --overrides='${overrides}'`,
    ...['a', 'b', 'c'].map((name) => custom('Pod', name, {})),
  );
  const own = rows().filter(({ key }) => key === PEA);
  expect(own.flatMap(podsOfRow).map(({ name }) => name)).toEqual(['seed']);
  const shared = rows().find(({ name }) => name === '3 objects');
  expect(shared?.notes.map(({ text }) => text)).toEqual(['a: no status', 'b: no status', 'c: no status']);
});

it('gives the editor only the kinds of the displayed moment', () => {
  expect(JSON.stringify(manifestSchema(definitionsIn(world)))).toContain('The colour of the pages.');
  expect(definitionsIn(pictureAt(model, beforeKinds, 1).world)).toEqual([]);
});
