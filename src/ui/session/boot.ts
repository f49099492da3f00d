import type { ReplayMatch } from '../../observe/story/compare.ts';
import type { Micros } from '../../sim/env.ts';
import type { Recording, Session } from '../../sim/session.ts';
import { hasSnapshotStarted } from '../../observe/store/snapshot-start.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { machineReady } from '../../observe/model/pods.ts';
import type { RunStores } from './run-state.ts';
import type { TraceState, TraceStore } from '../stores/trace-store.ts';
import type { World } from '../../observe/model/world.ts';
import type { HubRun } from './hub.ts';
import { nodeMachines } from './node-machines.ts';

/** After this virtual time, the page stops hurrying, because a fault prevents the boot. */
const LONGEST_BOOT = 180_000_000;

/**
 * The run goes at full speed until every node is Ready and names resolve, then at 1× unless the user chose a speed. Nothing resolves
 * names in a snapshot, and its nodes may be NotReady for good.
 */
export async function bootCluster(
  { state, trace, view }: RunStores,
  session: Session,
  topology: Readonly<Record<string, unknown>>,
): Promise<void> {
  if (topology['bare'] === true || topology['empty'] === true) return;
  const nodes = nodeMachines(state.getState().machines, topology);
  const { say } = view.getState();
  const isSnapshot = topology['snapshot'] !== undefined;
  let ready = false;
  await new Promise<void>((resolve) => {
    const stop = trace.subscribe(({ live: { model, status } }) => {
      const late = status.now >= LONGEST_BOOT;
      if (!status.running || status.speed === Infinity) {
        if (isSnapshot) ready = hasSnapshotStarted(model.world, nodes);
        else if (!ready && nodes.length > 0 && nodes.every(({ name }) => machineReady(model.world, name) === 'True')) {
          ready = true;
          say(`All ${nodes.length} nodes are Ready`);
        }
        if (!late && !(ready && (isSnapshot || resolvesNames(model.world)))) return;
        if (!ready) say('Not every node is Ready yet');
        void session.setSpeed(1);
      }
      stop();
      resolve();
    });
  });
}

/** The Service of CoreDNS has a Ready pod. */
function resolvesNames({ objects }: World): boolean {
  for (const [key, stored] of objects) {
    if (!key.startsWith(`${PREFIX.endpointslices}kube-system/kube-dns-`)) continue;
    if (readAs('endpointslices', stored).endpoints?.some(({ conditions }) => conditions?.ready === true)) return true;
  }
  return false;
}

/** Plays a recording at full speed, up to its end or until the user ends it. The run is then paused. Undefined: the user has ended it. */
export async function replay(
  { state, trace }: RunStores,
  opened: HubRun,
  recording: Recording,
): Promise<ReplayMatch | undefined> {
  const { session } = opened;
  const { until } = recording;
  const { judgeReplay } = await import('../../observe/story/compare.ts');
  await session.resume();
  await new Promise<void>((resolve) => {
    const endReplay = (): void => {
      stop();
      resolve();
    };
    const stop = trace.subscribe((now) => {
      if (shows(now, until)) endReplay();
    });
    state.setState({ endReplay });
    if (shows(trace.getState(), until)) endReplay();
  });
  await opened.endReplay();
  await session.setSpeed(1);
  const status = await session.status();
  // Tells the page the new speed.
  await session.pause();
  await shown(trace, status.now);
  if (status.error !== undefined) return { kind: 'different', text: `The replay failed: ${status.error}` };
  if (status.now < until) return undefined;
  return judgeReplay(recording, { hash: status.hash, story: trace.getState().live.model.story.story() });
}

const shows = ({ live: { status } }: TraceState, until: Micros): boolean =>
  status.now >= until || status.error !== undefined;

/** Resolves when the page shows everything up to this time. */
export function shown(trace: TraceStore, until: Micros): Promise<void> {
  if (shows(trace.getState(), until)) return Promise.resolve();
  return new Promise((resolve) => {
    const stop = trace.subscribe((state) => {
      if (!shows(state, until)) return;
      stop();
      resolve();
    });
  });
}
