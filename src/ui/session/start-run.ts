import { Dashboard } from '../../api/protocols/gateway.ts';
import type { ReplayMatch } from '../../observe/story/compare.ts';
import { createCollector } from '../../sim/placement/collector.ts';
import type { Session } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Slice } from '../../observe/model/fold-world.ts';
import { followMachine } from './run-state.ts';
import { foldEvent, TERMINAL, type TraceState } from '../stores/trace-store.ts';
import { bootCluster, replay } from './boot.ts';
import type { GatewayOffer } from './gateway.ts';
import type { Hub, HubRun, Report, Watch } from './hub.ts';
import { inputs } from './inputs.ts';
import { messageOf, tell } from './messages.ts';
import { reportUnexpected } from './problems.ts';
import { browser, createPump } from './pump.ts';
import type { Restoring } from './restore.ts';
import type { Run } from './run.ts';
import { checkForUpdate } from './update.ts';
import { watchHub } from './watchdog.ts';
import type { EarlierWork } from './work.ts';

/** A run that the hub executes. */
export interface Started {
  /** Resolves when the cluster has booted, or its recording has ended. False: the run failed or was stopped before. */
  readonly ready: Promise<boolean>;
  readonly opened: Promise<HubRun>;
  /** `restartsHub`: a hub that does not close the run in time is replaced. Its other runs end too. */
  stop(restartsHub?: boolean): Promise<void>;
}

/** A branch does not boot. It takes a replay over. */
export interface Launch {
  open(watch: Watch, report: (report: Report) => void): Promise<HubRun>;
  arrive(opened: HubRun): Promise<boolean>;
}

const collect = createCollector(50_000);

/** Lets the hub execute a run, and feeds its trace to the run's stores. `offer`: the server's offer to connect real clients. */
export function startRun(run: Run, hub: Hub, offer: GatewayOffer | undefined, launch?: Launch): Started {
  const stores = (): Restoring['stores'] => run.restoring?.stores ?? run;
  const { live } = stores().trace.getState();
  const { guard } = live.model;
  const fold = (event: TraceEvent): Slice | undefined => {
    if (event.kind === 'machine' || event.kind === 'note')
      guard('The list of machines', () => followMachine(stores().state, event));
    const slice = foldEvent(live.model, event);
    for (const listener of run.listeners) guard(listener.part ?? A_PART, () => listener.see(event));
    if (event.kind !== 'output') return slice;
    if (event.process === TERMINAL) guard('The terminal', () => run.terminals.hear(event.text, event.at));
    if (event.process === Dashboard.process)
      for (const listener of run.dashboard) guard('The dashboard', () => listener(event.text));
    return slice;
  };
  const folded: TraceState['folded'] = (...changes) =>
    guard(A_PART, () =>
      stores()
        .trace.getState()
        .folded(...changes),
    );
  const pump = createPump(live.model, fold, folded, browser, () => run.state.getState().replaying);
  const memory = import('./memory-guard.ts').catch(reportUnexpected);
  if (offer !== undefined) run.state.setState({ gateway: { kind: 'connecting' } });
  let stopped = false;
  let stopWatching: (() => void) | undefined;
  const watch: Watch = async (batch, status) => {
    if (stopped) return;
    run.work.reached(status);
    if (status.error !== undefined) void checkForUpdate();
    // A replay names its failure in its verdict.
    if (status.error !== undefined && !run.state.getState().replaying)
      run.state.setState({ failure: { ...STOPPED, detail: status.error } });
    const { sharedPace, isResting } = run.state.getState();
    pump.take(batch, { ...status, ...sharedPace, ...(isResting && { running: true }) });
    collect(batch.length);
    await pump.drained();
    for (const listener of run.listeners) guard(listener.part ?? A_PART, () => listener.reached(status.now));
    // This also holds a run that a lesson or a class keeps advancing.
    await run.state.getState().memoryWarning?.answered;
  };
  const hear = (report: Report): void => {
    const { workers, footprint } = report;
    if (footprint !== undefined && !stopped)
      void opening.then(async ({ session }) => (await memory)?.checkGrowth(run, session, footprint));
    if (workers !== undefined) run.state.setState({ workers });
    if (workers?.kind === 'failed') {
      tell(run, `${workers.reason} The cluster keeps running as before.`, true);
      void checkForUpdate();
    }
    if (report.input?.kind === 'worker-lost') void checkForUpdate();
    guard('The backup of your work', () => run.work.hear(report));
  };
  const opening = launch?.open(watch, hear) ?? hub.open(run.options, watch, hear);
  const openGateway = (opened: HubRun): void => {
    if (offer !== undefined) void opened.openGateway(offer, (gateway) => run.state.setState({ gateway }));
  };
  const play = async (opened: HubRun): Promise<boolean> => {
    const { session } = opened;
    run.work.begin(await session.export());
    if (stopped) return false;
    stopWatching = watchHub(
      () => session.status(),
      (hangs) => run.state.setState({ hangs }),
    );
    if (launch !== undefined) return launch.arrive(opened);
    run.state.setState({ session });
    void hub.hasWorkers().then((has) => has || tell(run, ONE_THREAD, true));
    const { recording } = run.options;
    if (recording === undefined) {
      openGateway(opened);
      await bootCluster(run, session, run.options.topology);
      for (const [path, text] of run.work.handOver()) await session.input(inputs.file(path, text, true));
      if (run.work.earlier?.note !== undefined) tell(run, run.work.earlier.note, true);
      return !stopped;
    }
    // Real clients must wait, because their requests would change the replay.
    const verdict = await replay({ ...run, trace: stores().trace }, opened, recording);
    if (stopped) return false;
    run.restoring?.reveal();
    await afterReplay(run, session, verdict);
    openGateway(opened);
    return true;
  };
  return {
    opened: opening,
    ready: opening
      .then(play)
      .catch((error: unknown) => {
        run.state.setState({ failure: { ...NOT_STARTED, detail: messageOf(error) } });
        void checkForUpdate();
        return false;
      })
      .finally(() => run.restoring?.release()),
    async stop(restartsHub = true) {
      stopped = true;
      run.restoring?.release();
      pump.stop();
      void run.playhead.stopSkip();
      run.playhead.backToNow();
      stopWatching?.();
      // A run that did not open has shown its failure, and a run that ends has no use for another one.
      const closing = opening.then((opened) => opened.close()).catch(() => undefined);
      if (restartsHub && (run.state.getState().hangs === true || !(await endsInTime(closing)))) hub.restart();
    },
  };
}

/** Hands a replayed run over to the user. A run that continues earlier work gets all its files, whatever the replay did. */
async function afterReplay(run: Run, session: Session, verdict: ReplayMatch | undefined): Promise<void> {
  const { earlier } = run.work;
  const lacking = run.work.handOver(verdict?.kind);
  run.state.setState({ replaying: false, ...(verdict && { verdict }) });
  run.terminals.playsRecording(false);
  if (verdict === undefined) tell(run, EARLY);
  else if (earlier?.note !== undefined) tell(run, earlier.note);
  // A card names a difference or an older release.
  else if (verdict.kind !== 'different' && verdict.kind !== 'changed' && !verdict.isOld)
    tell(run, earlier === undefined ? verdict.text : continuedText(earlier));
  for (const [path, text] of lacking) await session.input(inputs.file(path, text, true));
  if (earlier !== undefined && earlier.isPaused !== true && verdict !== undefined) await session.resume();
}

/** Milliseconds for which a new run waits for the end of the last one. */
const CLOSE_TIMEOUT = 5_000;

function endsInTime(work: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve) => {
    setTimeout(resolve, CLOSE_TIMEOUT, false);
    void work.then(() => resolve(true));
  });
}

const EARLY = 'The replay ended here. The run is paused, and you can take over.';
const continuedText = ({ isPaused }: EarlierWork): string =>
  `Your run is back where you left off.${isPaused ? ' It is still paused.' : ''}`;
const ONE_THREAD =
  "This browser doesn't support nested module workers, so the whole cluster runs in one thread. Recent versions of Firefox, Chrome, Edge and Safari support them.";
const A_PART = 'Part of the page';
const STOPPED = {
  title: 'The simulation stopped',
  text: 'An internal error ended this run, but your files are safe. Start again, or choose another seed or size.',
};
const NOT_STARTED = {
  title: 'The cluster could not be started',
  text: 'Nothing was lost. Start again, or choose another seed or size.',
};
