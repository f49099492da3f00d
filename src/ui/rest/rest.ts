// Stops the clock of a quiet cluster that nobody is using. That saves power, and shortens every later replay.
import { freshAt } from '../../explain/headline/index.ts';
import { isQuiet } from '../../explain/headline/quiet.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Run, TraceListener } from '../session/run.ts';
import { isPast } from '../stores/trace-store.ts';

/** Milliseconds without a sign of the user. */
const UNTOUCHED = 5 * 60_000;
const TOUCHES = ['keydown', 'pointermove', 'pointerdown', 'wheel', 'click', 'focusin', 'visibilitychange'];
/** A real client's next request often follows soon. */
const AFTER_CLIENT = 30 * SECOND;

/** Lets the run rest until the returned function is called. */
export function allowRest(run: Run): () => void {
  let touchedAt = performance.now();
  let nextLook: Micros = 0;
  /** The time at which the clock has stopped. Undefined until the hub has confirmed it. */
  let restsAt: Micros | undefined;
  const rest = async (): Promise<void> => {
    const { session } = run.state.getState();
    run.state.setState({ isResting: true });
    await session?.pause();
    const status = await session?.status();
    if (run.state.getState().isResting) restsAt = status?.now;
  };
  const wake = (): void => {
    const { session, isResting } = run.state.getState();
    if (!isResting) return;
    restsAt = undefined;
    run.state.setState({ isResting: false });
    void session?.resume();
  };
  const touch = (): void => {
    touchedAt = performance.now();
    wake();
  };
  // A hidden page's timers are slow, but the hub's batches keep coming.
  const listener: TraceListener = {
    see: () => undefined,
    reached(now) {
      // Only an input moves the clock of a paused run, and here it comes from a real client.
      if (restsAt !== undefined && now > restsAt) {
        nextLook = now + AFTER_CLIENT;
        wake();
      }
      if (now < nextLook || run.state.getState().isResting) return;
      nextLook = now + SECOND;
      const isUnused = document.hidden || performance.now() - touchedAt >= UNTOUCHED;
      if (isUnused && mayRest(run)) void rest();
    },
  };
  run.listeners.add(listener);
  const unsubscribe = run.state.subscribe(() => hasClients(run) && wake());
  // Capturing wakes the run before the key or click acts on it.
  for (const type of TOUCHES) document.addEventListener(type, touch, { capture: true, passive: true });
  return () => {
    for (const type of TOUCHES) document.removeEventListener(type, touch, { capture: true });
    unsubscribe();
    run.listeners.delete(listener);
    wake();
  };
}

function hasClients({ state }: Run): boolean {
  const { gateway } = state.getState();
  return 'clients' in gateway && gateway.clients > 0;
}

function mayRest(run: Run): boolean {
  const { session, replaying, arriving, skipping, isReadOnly, sharedPace } = run.state.getState();
  const trace = run.trace.getState();
  const { model, status } = trace.live;
  const isDriven = replaying || arriving !== undefined || skipping || isReadOnly || sharedPace !== undefined;
  if (session === undefined || isDriven || !status.running || status.speed > 1) return false;
  if (isPast(trace) || run.terminals.isBusy || hasClients(run)) return false;
  const { world, history } = model;
  const { epoch } = run.options.recording ?? run.options;
  return isQuiet({ world, history, now: status.now, epoch, fresh: freshAt(1) });
}
