import { expect, it } from 'vitest';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import type { TraceEvent, TraceNote } from '../../sim/trace.ts';
import { podsInApi, type PodView } from '../../observe/model/pods.ts';
import { createModel, foldEvent, type Model } from '../stores/trace-store.ts';
import { createBeliefViewer } from './believed-map.ts';
import { createMapViewer } from './map-view.ts';

const COMPONENT = 'cp-1/kube-scheduler';
const SCHEDULER = { host: 'cp-1', program: 'kube-scheduler' };
const machines = machinesOf(parseTopology({})).hosts;

let seq = 0;
const tell = (note: TraceNote): TraceEvent => ({ at: seq, source: 'cp-1/etcd', seq: seq++, kind: 'note', note });

/** Pods that come, are bound and go, and nodes that fall silent, one change for each revision. */
function writes(count: number): TraceEvent[] {
  let seed = 11;
  const draw = (limit: number): number => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  const stored = new Map<string, number>();
  return Array.from({ length: count }, (_, i) => {
    const node = `worker-${1 + draw(3)}`;
    const name = `p${draw(25)}`;
    const [key, value] =
      draw(5) === 0
        ? [
            `/registry/minions/${node}`,
            { status: { conditions: [{ type: 'Ready', status: draw(2) ? 'True' : 'Unknown' }] } },
          ]
        : [
            `/registry/pods/default/${name}`,
            {
              metadata: { name, namespace: 'default', uid: name },
              spec: { ...(draw(3) === 0 ? {} : { nodeName: node }), containers: [] },
              status: { phase: 'Running' },
            },
          ];
    const gone = stored.has(key) && draw(4) === 0;
    const version = gone ? 0 : (stored.get(key) ?? 0) + 1;
    if (gone) stored.delete(key);
    else stored.set(key, version);
    const change = { key, createRevision: i + 1, version };
    const changes = [gone ? change : { ...change, value: JSON.stringify(value) }];
    return tell({ type: 'etcd.apply', member: 'cp-1', index: i + 1, revision: i + 1, changes });
  });
}

function fold(events: readonly TraceEvent[]): Model {
  const model = createModel();
  for (const event of events) foldEvent(model, event);
  return model;
}

const states = (pods: readonly PodView[]): string[] => pods.map((pod) => `${pod.key} ${pod.node} ${pod.shape}`).sort();

/** The last change: the kubelet of a node falls silent. */
const silent = (revision: number, status: string): TraceEvent => {
  const value = JSON.stringify({ status: { conditions: [{ type: 'Ready', status }] } });
  const change = { key: '/registry/minions/worker-1', value, createRevision: 1, version: revision };
  return tell({ type: 'etcd.apply', member: 'cp-1', index: revision, revision, changes: [change] });
};

it('shows the pods and nodes of the last revision that a component has seen', () => {
  const events = [...writes(400), silent(401, 'True'), silent(402, 'Unknown')];
  const heard = (resource: string, seen: number): TraceEvent =>
    tell({ type: 'belief', component: COMPONENT, resource, resourceVersion: String(seen), by: 'event' });
  for (const seen of [1, 40, 133, 250, 398, 401, 402]) {
    const { world, history } = fold([...events, heard('pods', seen), heard('nodes', seen)]);
    const then = fold(events.slice(0, seen)).world;
    const real = createMapViewer()(world, machines);
    const believed = createBeliefViewer()(world, history, machines, real.view, SCHEDULER);
    const shown = [...believed.waiting, ...[...believed.view.values()].flatMap(({ pods }) => pods)];
    expect(states(shown), `at ${seen}`).toEqual(states(podsInApi(then)));
    const late = podsInApi(then).filter(({ key }) => world.pods.get(key)?.revision !== then.pods.get(key)?.revision);
    expect([...believed.stale].sort()).toEqual(late.map(({ uid }) => uid).sort());
  }
});
