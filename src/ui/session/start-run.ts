import { Dashboard } from '../../api/door.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Slice } from '../stores/fold-world.ts';
import { followMachine } from '../stores/run-state.ts';
import { foldEvent, TERMINAL } from '../stores/trace-store.ts';
import { bootCluster, replay } from './boot.ts';
import type { DoorOffer } from './door.ts';
import type { Hub, HubRun } from './hub.ts';
import { messageOf, tell } from './messages.ts';
import { browser, createPump } from './pump.ts';
import type { Run } from './run.ts';

/** A run that the hub executes. */
export interface Started {
  /** Resolves when the cluster has booted, or its recording has ended. False: the run failed or was stopped before. */
  readonly ready: Promise<boolean>;
  stop(): Promise<void>;
}

/** Lets the hub execute a run, and feeds its trace to the run's stores. `offer`: the server's offer to connect real clients. */
export function startRun(run: Run, hub: Hub, offer: DoorOffer | undefined): Started {
  const { live, folded } = run.trace.getState();
  const fold = (event: TraceEvent): Slice | undefined => {
    if (event.kind === 'machine' || event.kind === 'note') followMachine(run.state, event);
    const slice = foldEvent(live.model, event);
    if (event.kind !== 'output') return slice;
    if (event.process === TERMINAL) run.terminals.hear(event.text, event.at);
    if (event.process === Dashboard.process) for (const listener of run.dashboard) listener(event.text);
    return slice;
  };
  const pump = createPump(live.model, fold, folded, browser);
  if (offer !== undefined) run.state.setState({ door: { kind: 'connecting' } });
  let stopped = false;
  const opening = hub.open(run.options, (batch, status) => {
    if (!stopped) pump.take(batch, status);
  });
  const openDoor = (opened: HubRun): void => {
    if (offer !== undefined) void opened.openDoor(offer, (door) => run.state.setState({ door }));
  };
  const play = async (opened: HubRun): Promise<boolean> => {
    const { session } = opened;
    run.state.setState({ session });
    const { recording } = run.options;
    if (recording === undefined) {
      openDoor(opened);
      await bootCluster(run, session);
      return !stopped;
    }
    // Real clients must wait, because their requests would change the replay.
    const same = await replay(run, session, recording);
    if (stopped) return false;
    run.state.setState({ replaying: false });
    run.terminals.playsRecording(false);
    openDoor(opened);
    tell(run, same ? SAME : DIFFERENT, !same);
    return true;
  };
  return {
    ready: opening.then(play).catch((error: unknown) => {
      run.state.setState({ failure: { ...NOT_STARTED, detail: messageOf(error) } });
      return false;
    }),
    async stop() {
      stopped = true;
      pump.stop();
      run.playhead.stopSkip();
      run.playhead.backToNow();
      await opening.then((opened) => opened.close()).catch(() => undefined);
    },
  };
}

const SAME = 'This is the recorded run, event for event.';
const DIFFERENT = 'The run differs from the recorded one: it was made by another version of Kubarium.';
const NOT_STARTED = {
  title: 'The cluster could not be started',
  text: 'Nothing was lost: start again, or choose another seed or size.',
};
