import { deepStrictEqual } from 'node:assert';
import { expect, it } from 'vitest';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import type { TraceEvent, TraceNote } from '../../sim/trace.ts';
import { podsOf } from '../../observe/model/pods.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';
import { copyWorld, type World } from '../../observe/model/world.ts';
import { createMapViewer } from './map-view.ts';

/** Pods that come, run, fail, move to another machine's list and go, in an order from a small generator. */
function* history(): Generator<TraceEvent> {
  let seed = 7;
  const draw = (limit: number): number => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  let revision = 0;
  const stored = new Set<string>();
  for (let seq = 0; seq < 3_000; seq++) {
    const host = `worker-${1 + draw(5)}`;
    const kind = draw(8);
    // Some pods often lose their place in the API. Nothing of them ever runs.
    const loose = kind === 1 && draw(3) === 0;
    const uid = `u${loose ? 30 + draw(5) : draw(30)}`;
    const head = { at: seq, source: host, seq };
    const pod = `default/${uid}`;
    const tell = (note: TraceNote): TraceEvent => ({ ...head, kind: 'note', note });
    const node = `worker-${1 + (Number(uid.slice(1)) % 5)}`;
    switch (kind) {
      case 0:
        yield { ...head, kind: 'host', host, state: draw(3) === 0 ? 'off' : 'on' };
        break;
      case 1:
      case 2: {
        revision++;
        const value = {
          metadata: { name: uid, namespace: 'default', uid },
          spec: { ...(loose && draw(2) === 0 ? {} : { nodeName: node }), containers: [{ name: 'c' }] },
        };
        const key = `/registry/pods/${pod}`;
        const change = { key, createRevision: revision, version: stored.has(key) ? 2 : 1 };
        const deletes = draw(4) === 0;
        if (deletes) stored.delete(key);
        else stored.add(key);
        const changes = [deletes ? change : { ...change, value: JSON.stringify(value) }];
        yield tell({ type: 'etcd.apply', member: 'cp-1', index: revision, revision, changes });
        break;
      }
      case 3:
        yield tell({ type: 'pod.sandbox', pod, uid, node, state: draw(3) === 0 ? 'gone' : 'ready' });
        break;
      case 4: {
        const state = draw(3) === 0 ? 'exited' : 'started';
        const about = { process: `${node}/c${uid}`, program: 'nginx', pid: 1 } as const;
        yield state === 'exited'
          ? { ...head, kind: 'process', state, code: draw(2), ...about }
          : { ...head, kind: 'process', state, ip: '', ownWorker: false, ...about };
        break;
      }
      default: {
        const state = (['created', 'running', 'stopping', 'exited'] as const)[draw(4)] ?? 'running';
        yield tell({ type: 'container', pod, uid, container: 'c', id: `c${uid}`, node, state, code: draw(2) });
      }
    }
  }
}

const seen = (world: World): unknown =>
  podsOf(world).map(({ uid, key, node, shape, createdAt }) => ({ uid, key, node, shape, createdAt }));

it('derives pods from what has changed, with the same result as from everything', () => {
  const model = createModel();
  for (const event of history()) {
    foldEvent(model, event);
    // Over thousands of comparisons, this is much faster than toEqual.
    deepStrictEqual(seen(model.world), seen(copyWorld(model.world)));
  }
  expect(new Set(podsOf(model.world).map((pod) => pod.shape)).size).toBeGreaterThan(3);
});

it('keeps the view of each machine until something changes on it', () => {
  const machines = machinesOf(parseTopology({})).hosts;
  const viewOf = createMapViewer();
  const model = createModel();
  let before = viewOf(model.world, machines).view;
  for (const event of history()) {
    foldEvent(model, event);
    const { view } = viewOf(model.world, machines);
    const changed = [...view].filter(([name, machine]) => machine !== before.get(name)).map(([name]) => name);
    expect(changed.length).toBeLessThan(2);
    deepStrictEqual(view, createMapViewer()(model.world, machines).view);
    before = view;
  }
});
