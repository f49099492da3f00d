// The page's buttons, keys and drags act on one run. These controls pass everything that a column gets on to all columns.
import type { Deed } from '../../course/experiment/play.ts';
import { podsOf } from '../../observe/model/pods.ts';
import type { Micros } from '../../sim/env.ts';
import type { Session } from '../../sim/session.ts';
import { inputs } from '../session/inputs.ts';
import type { Run } from '../session/run.ts';
import { isPast } from '../stores/trace-store.ts';
import type { SharedClock } from './shared-clock.ts';

export interface Shared {
  readonly clock: SharedClock;
  /** Resolves to the time of the move. */
  make(deed: Deed): Promise<Micros>;
  runTo(at: Micros): Promise<void>;
}

/** The bar's Step forward. Single events happen at different times in each cluster. */
const STEP: Micros = 100_000;

export function shareSession(run: Run, own: Session, { clock, make, runTo }: Shared): void {
  const session: Session = {
    ...own,
    status: async () => ({ ...(await own.status()), ...clock.pace }),
    pause: () => clock.set({ running: false }),
    resume: () => clock.set({ running: true }),
    toggle: () => clock.set({ running: !clock.pace.running }),
    setSpeed: (speed) => clock.set({ speed }),
    step: () => runTo(run.trace.getState().live.status.now + STEP),
    runUntil: runTo,
    input: async (input) => ({ ...input, at: await make({ kind: 'input', input }) }),
  };
  run.state.setState({ session });
  run.control.fault = async (command) => {
    const words = command.split(/[\s/=]+/);
    const named = podsOf(run.trace.getState().model.world).find(({ name }) => words.includes(name));
    const pod = named && { name: named.name, namespace: named.namespace, workload: named.owner, node: named.node };
    await make({ kind: 'input', input: inputs.fault(command), pod });
  };
}

/** A column's run with the terminal of all columns. */
export function controlsOf(lead: Run, terminals: Run['terminals']): Run {
  const controls: Run = { ...lead, terminals, acting: (action) => lead.acting(action) && controls };
  return controls;
}

/** All runs show the same moment. An action applies to the present, because the screen has no branches. */
export function sharePlayhead(runs: readonly Run[]): void {
  const playheads = runs.map(({ playhead }) => ({ ...playhead }));
  const lookAt = (at: Micros): void => playheads.forEach((playhead) => playhead.lookAt(at));
  const backToNow = (): void => playheads.forEach((playhead) => playhead.backToNow());
  for (const [i, run] of runs.entries()) {
    const shownTime = (): Micros => run.trace.getState().status.now;
    /** In the present, one playhead is enough, because its session is shared. */
    const moved = () => (isPast(run.trace.getState()) ? playheads : playheads.slice(i, i + 1));
    run.peers = [run, ...runs.filter((other) => other !== run)];
    run.acting = () => {
      backToNow();
      return run;
    };
    Object.assign(run.playhead, {
      lookAt,
      backToNow,
      toggle() {
        const { status } = run.trace.getState();
        if (isPast(run.trace.getState()) && status.running) lookAt(status.now);
        else moved().forEach((playhead) => playhead.toggle());
      },
      setSpeed: (speed: number) => moved().forEach((playhead) => playhead.setSpeed(speed)),
      step: () => (isPast(run.trace.getState()) ? lookAt(shownTime() + STEP) : playheads[i]?.step()),
      stepBack: () => lookAt(shownTime() - STEP),
    });
  }
}
