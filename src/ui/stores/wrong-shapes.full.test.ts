import fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { KINDS } from '../../api/kinds/index.ts';
import { Cluster, DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { parseCondition } from '../../observe/conditions/index.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { isObject } from '../../lib/json.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { actionsOf } from '../selectors/command-lines.ts';
import { appsOf } from '../apps/apps.ts';
import { custom, DEFINE } from '../selectors/custom-kinds.testing.ts';
import { completeLine } from '../terminal/complete.ts';
import { manifestSchema } from '../editor/yaml-schema.ts';
import { factsOf } from '../inspector/facts.ts';
import { explain, offersOf, QUESTIONS } from '../../explain/questions/index.ts';
import { subjectOf } from '../../explain/subject.ts';
import { createMapViewer } from '../machines/map-view.ts';
import { addressesOf } from '../selectors/addresses.ts';
import { definitionsIn } from '../../observe/selectors/custom-resources.ts';
import { writeText } from '../../observe/selectors/write-text.ts';
import { freshAt, headlineOf, headlineOfTarget } from '../../explain/headline/index.ts';
import { podSpec, workload } from '../../explain/headline/watched.testing.ts';
import { kindPrefix, objectOf, PREFIX } from '../../observe/store/stored.ts';
import { pictureAt } from './past.ts';
import { podsInApi, podsOf } from '../../observe/model/pods.ts';
import { createModel, foldEvent, type Picture } from './trace-store.ts';
import type { Target } from '../../observe/model/target.ts';

const topology = parseTopology({ controlPlanes: 1, workers: 1, cloud: true });
const machines = machinesOf(topology).hosts;
// It has no guard, so the error of a reader fails the test.
const model = createModel();
const cluster = new Cluster({ topology, onTrace: (events) => events.forEach((event) => foldEvent(model, event)) });

beforeAll(async () => {
  await cluster.boot();
  const pod = podSpec({ resources: { requests: { cpu: '10m' } }, ports: [{ containerPort: 80 }] });
  const items = [
    ...['Deployment', 'StatefulSet', 'DaemonSet'].map((kind) => workload(kind, kind.toLowerCase(), pod)),
    workload('Job', 'job', { ...pod, restartPolicy: 'Never' }),
  ];
  await cluster.save('all.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  for (const line of [
    'kubectl apply -f all.json',
    'kubectl expose deployment deployment --type=LoadBalancer',
    'kubectl autoscale deployment deployment --max=2',
    'kubectl create ingress web --rule=web.example/=deployment:80',
    'kubectl create pdb web --selector=app=deployment --min-available=1',
    'kubectl create quota all --hard=pods=20',
    'kubectl create cronjob nightly --image=busybox --schedule="0 0 * * *"',
    ...DEFINE,
    custom('Site', 'blog', { spec: { copies: 1 } }),
  ])
    expect(await cluster.type(line, MINUTE)).not.toMatch(/error/i);
  await cluster.runFor(20 * SECOND);
});

it('reads the objects of the API server unchanged', () => {
  const withoutNulls = (_: string, value: unknown): unknown => value ?? undefined;
  const objects = [...model.world.objects.values()].filter(({ value }) => value.includes('"metadata"'));
  expect(objects.length).toBeGreaterThan(200);
  for (const stored of objects)
    expect(JSON.parse(JSON.stringify(objectOf(stored)), withoutNulls), stored.key).toEqual(
      JSON.parse(stored.value, withoutNulls),
    );
});

it('reads only one form under each prefix', () => {
  const prefixes = KINDS.map(({ storagePrefix }) => storagePrefix).filter(Boolean);
  // shapes.ts must name the stored form of each of these.
  expect(prefixes.filter((prefix, i) => prefixes.indexOf(prefix) < i).sort()).toEqual([
    PREFIX.events,
    PREFIX.horizontalpodautoscalers,
  ]);
});

it('goes on after etcdctl has stored a pod with a wrong shape', async () => {
  const put = (key: string, value: string) => cluster.type(`etcdctl put /registry/${key} '${value}'`, MINUTE);
  expect(await put('pods/default/x', '{"metadata":{"name":"x"},"spec":{},"status":{"conditions":{}}}')).toContain('OK');
  expect(await put('minions/y', 'no JSON')).toContain('OK');
  await cluster.runFor(2 * SECOND);
  expect(podsInApi(model.world).map(({ name }) => name)).toContain('x');
  expect(parseCondition('ready-pods 3')(cluster.view)).toBeTypeOf('boolean');
  expect(cluster.view.get('/registry/minions/y')).toEqual({});
  expect([...model.checks.broken.values()]).toEqual([]);
});

it('checks an object under another key by its kind', () => {
  const key = '/registry/other/a';
  for (const subsets of [[], [null]]) write(key, JSON.stringify({ kind: 'Endpoints', metadata: {}, subsets }));
  look(model, key);
  expect(objectOf(model.world.objects.get(key) ?? expect.fail())).toEqual({ kind: 'Endpoints', metadata: {} });
});

it('reads and explains objects with a wrong value in any field @sweep', () => {
  const stored = [...model.world.objects.values()].filter(({ value }) => value.includes('"metadata"'));
  // The newest object of each kind, and the user's objects.
  const newest = new Map(stored.map((one) => [kindPrefix(one.key), one]));
  const samples = [...newest.values(), ...stored.filter(({ key }) => /^\/registry\/(?!events).*\/default\//.test(key))];
  const damaged = fc.constantFrom(...samples).chain(({ key, value }) => {
    const object: unknown = JSON.parse(value);
    const damage = fc.tuple(fc.constantFrom(...pathsIn(object)), fc.constantFrom(...WRONG));
    return damage.map(([path, wrong]) => ({
      key,
      good: value,
      bad: JSON.stringify(replaced(object, path, wrong)) ?? 'text',
    }));
  });
  fc.assert(
    fc.property(damaged, fc.boolean(), ({ key, good, bad }, isNew) => {
      if (isNew) write(key, undefined);
      write(key, bad);
      const at = model.world.now;
      look(model, key);
      write(key, good);
      look(pictureAt(model, at, 1), key);
    }),
    { seed: 1, numRuns: 100, endOnFailure: true },
  );
});

const WRONG: readonly unknown[] = [undefined, null, true, -1, 1e300, '', 'a b', [], [null], [[]], [{}], {}, { a: {} }];

type Path = readonly string[];

function pathsIn(value: unknown): Path[] {
  const members = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  const inner = members.filter(([name]) => name !== 'fieldsV1');
  return [[], ...inner.flatMap(([name, member]) => pathsIn(member).map((path) => [name, ...path]))];
}

function replaced(value: unknown, [name, ...rest]: Path, wrong: unknown): unknown {
  if (name === undefined) return wrong;
  if (isObject(value)) return { ...value, [name]: replaced(value[name], rest, wrong) };
  return Array.isArray(value) ? value.with(Number(name), replaced(value[Number(name)], rest, wrong)) : value;
}

function write(key: string, value: string | undefined): void {
  const { now, revision: last, objects } = model.world;
  const revision = last + 1;
  const { version = 0, createRevision = revision } = objects.get(key) ?? {};
  const changes = [{ key, createRevision, version: version + 1, ...(value === undefined ? {} : { value }) }];
  const note = { type: 'etcd.apply', member: 'cp-1', index: revision, revision, changes } as const;
  const event: TraceEvent = { kind: 'note', at: now + SECOND / 10, source: 'cp-1/etcd', seq: 0, note };
  foldEvent(model, event);
}

/** Derives the data of both views, the story, the inspector, Why?, the etcd log and the editor. */
function look({ world, history }: Picture, key: string): void {
  const moment = { world, history, machines, now: world.now, epoch: DEFAULT_EPOCH, fresh: freshAt(1) };
  const targets: Target[] = [
    { kind: 'object', key },
    { kind: 'machine', host: 'worker-1' },
    { kind: 'object', key: '/registry/services/specs/default/deployment' },
    { kind: 'object', key: '/registry/deployments/default/deployment' },
    ...podsOf(world).flatMap(({ uid, key: own }): Target[] =>
      own === key ? [{ kind: 'pod', uid, key, host: 'worker-1' }] : [],
    ),
  ];
  const texts = [
    headlineOf(moment).says,
    ...appsOf(world, history, machines, { namespaces: { 'kube-system': true }, believer: undefined }).rows.map(
      ({ name }) => name,
    ),
    ...(history.byKey.get(key) ?? []).slice(-2).flatMap((revision) => Object.values(writeText(history, revision))),
    ...targets.flatMap((target) => [
      subjectOf(world, target, history).title,
      headlineOfTarget(moment, target).says,
      ...factsOf(moment, subjectOf(world, target, history)).map(({ text = '' }) => text),
      ...QUESTIONS.map(({ name }) => explain(moment, target, name)?.says ?? ''),
      ...(actionsOf(world, machines, target)?.buttons ?? []).map(({ label }) => label),
    ]),
  ];
  // React cannot draw an object in place of a text.
  expect(texts.filter((text) => typeof text !== 'string' || text.includes('[object Object]'))).toEqual([]);
  createMapViewer()(world, machines);
  addressesOf(world, machines);
  offersOf(moment);
  completeLine('kubectl get ', world);
  if (key.includes('customresourcedefinitions')) manifestSchema(definitionsIn(world));
}
