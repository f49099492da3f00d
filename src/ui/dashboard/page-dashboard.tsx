import type { ReactNode } from 'react';
import { initialVersion } from '../session/use-release.ts';
import { Endpoint } from '../../cluster/topology.ts';
import { typingOf } from '../commands/page-typing.ts';
import { objectWithUid } from '../editor/edited-version.ts';
import { createClusterClient } from '../session/cluster-client.ts';
import { branchesOf } from '../session/branches/branches.ts';
import { reportUnexpected } from '../session/problems.ts';
import type { Run } from '../session/run.ts';
import { usePage, useRun, useRunState, useTrace, useView } from '../session/use-run.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { isPast } from '../stores/trace-store.ts';
import type { Cluster } from './cluster.ts';
import { Dashboard } from './dashboard.tsx';
import css from './dashboard.module.css';
import { answeredInPause } from './paused-client.ts';
import { machineOf } from '../../observe/model/node-names.ts';

/** The client of a run outlives the panel, because it numbers its requests. */
const clusters = new WeakMap<Run, Cluster>();

function clusterOf(run: Run): Cluster {
  const known = clusters.get(run);
  if (known !== undefined) return known;
  const made: Cluster = {
    client: answeredInPause(createClusterClient(run), () => run.state.getState().session, reportUnexpected),
    server: `https://${Endpoint}`,
    version: initialVersion(run),
    now: () => run.options.epoch + run.trace.getState().live.status.now,
    edit: () => Promise.resolve(undefined),
    drafts: {
      has(path) {
        const { files, drafts } = run.work.state.getState();
        return files.has(path) || drafts.has(path);
      },
      open(file, text) {
        run.work.setDraft(file, text);
        run.view.getState().set({ left: { kind: 'editor', file }, large: false });
      },
    },
    type: (command) => runInTerminal(run, [command]),
    unlessTyping: (action) => typingOf(run).hold(action),
    select: (uid) => selectOnMap(run, uid),
  };
  clusters.set(run, made);
  return made;
}

/** The dashboard of the cluster in the page. It always shows the present. */
export function PageDashboard(): ReactNode {
  const page = usePage();
  const run = useRun();
  const ready = useRunState((state) => state.session !== undefined && !state.replaying);
  const hasCluster = useRunState((state) => state.hasCluster);
  const past = useTrace(isPast);
  const isReadOnly = useRunState((state) => state.isReadOnly === true);
  const paused = useTrace((state) => !state.live.status.running);
  const large = useView((view) => view.large);
  const set = useView((view) => view.set);
  if (!hasCluster) return <p className={css.empty}>The dashboard opens once you have created a cluster.</p>;
  if (!ready) return <p className={css.empty}>The dashboard opens once the cluster has started.</p>;
  if (past || isReadOnly)
    return (
      <p className={css.empty}>
        {past ? 'The dashboard only shows the current state.' : 'The dashboard cannot query someone else’s run.'}{' '}
        <button type="button" className={css.button} onClick={() => void branchesOf(page).start({ running: true })}>
          Use it in a new branch from this moment
        </button>
      </p>
    );
  const waits = paused && (
    <p className={css.paused}>
      The run is paused. It advances by up to a second so that the API server can respond.{' '}
      <button type="button" className={css.button} onClick={run.playhead.toggle}>
        Resume
      </button>
    </p>
  );
  return (
    <Dashboard
      cluster={clusterOf(run)}
      readOnly={false}
      roomy={large}
      waits={waits}
      leave={() => set({ large: false })}
    />
  );
}

function selectOnMap(run: Run, uid: string): void {
  const { world } = run.trace.getState().live.model;
  const stored = objectWithUid(world, uid);
  if (stored === undefined) return;
  const { key, value } = stored;
  const host = machineOf(world, /"nodeName":"([^"]+)"/.exec(value)?.[1] ?? '');
  run.view.getState().select(world.pods.has(key) ? { kind: 'pod', uid, key, host } : { kind: 'object', key });
}
