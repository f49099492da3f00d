import type { ReactNode } from 'react';
import { Endpoint } from '../../../cluster/topology.ts';
import { objectWithUid } from '../../graph/editing/edited-version.ts';
import { clusterClient } from '../../session/cluster-client.ts';
import { refusedInPast, useRun } from '../../session/control.ts';
import { runInTerminal } from '../../session/terminal-lines.ts';
import { isPast, useTrace } from '../../stores/trace-store.ts';
import { useView } from '../../stores/view-store.ts';
import type { Cluster } from './cluster.ts';
import { Dashboard } from './dashboard.tsx';
import css from './dashboard.module.css';

/** The cluster in the page. Each run is another one. */
const clusters = new Map<number, Cluster>();

function clusterOf(run: number, epoch: number): Cluster {
  const known = clusters.get(run);
  if (known !== undefined) return known;
  const made: Cluster = {
    client: clusterClient,
    server: `https://${Endpoint}`,
    now: () => epoch + useTrace.getState().live.status.now,
    edit: () => Promise.resolve(undefined),
    type: (command) => runInTerminal([command]),
    select: selectOnMap,
  };
  clusters.clear();
  clusters.set(run, made);
  return made;
}

/** The dashboard of the cluster in the page. It always shows the present. */
export function PageDashboard(): ReactNode {
  const run = useRun((state) => state.run);
  const options = useRun((state) => state.options);
  const ready = useRun((state) => state.session !== undefined && !state.replaying);
  const past = useTrace(isPast);
  const paused = useTrace((state) => !state.live.status.running);
  const large = useView((view) => view.large);
  const set = useView((view) => view.set);
  if (!ready) return <p className={css.empty}>The dashboard opens when the run has started.</p>;
  if (past)
    return <p className={css.empty}>The dashboard shows the present only. Press Esc on the map to go back to now.</p>;
  return (
    <>
      {paused && <p className={css.paused}>The run is paused: the API server answers after you resume it.</p>}
      <Dashboard
        cluster={clusterOf(run, options.recording?.epoch ?? options.epoch)}
        readOnly={false}
        roomy={large}
        leave={() => set({ large: false })}
      />
    </>
  );
}

function selectOnMap(uid: string): void {
  if (refusedInPast()) return;
  const { world } = useTrace.getState().live.model;
  const stored = objectWithUid(world, uid);
  if (stored === undefined) return;
  const { key, value } = stored;
  const host = /"nodeName":"([^"]+)"/.exec(value)?.[1] ?? '';
  useView.getState().select(world.pods.has(key) ? { kind: 'pod', uid, key, host } : { kind: 'object', key });
}
