import type { Clock } from '../../class/protocol.ts';
import type { Input, Session, SessionStatus } from '../../sim/session.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { lookOf } from './look.ts';
import { waitForConsent } from './secret-gate.ts';
import { useTeacher, type TeacherLink } from './teacher-link.ts';

/** Milliseconds between two looks at the teacher's view. */
const LOOK_INTERVAL = 250;

/** Sends the run that the page shows to the class, whichever run or branch that is. */
export function lead(page: Page, link: TeacherLink): void {
  let led: { readonly session: Session; readonly stop: () => void } | undefined;
  let watched: { readonly run: Run | undefined; readonly stop: (() => void) | undefined } | undefined;
  let sentLook = '';
  const update = (): void => {
    const { run } = page.state.getState();
    if (run !== watched?.run) {
      watched?.stop?.();
      watched = { run, stop: run?.state.subscribe(update) };
    }
    const session = useTeacher.getState().link === 'leading' ? run?.state.getState().session : undefined;
    if (session === led?.session) return;
    led?.stop();
    sentLook = '';
    led = run && session && { session, stop: sendRun(run, session, link) };
    useTeacher.setState({ withheld: undefined });
  };
  page.state.subscribe(update);
  useTeacher.subscribe(update);
  update();
  setInterval(() => {
    if (led === undefined || watched?.run === undefined) return;
    const look = lookOf(watched.run, useTeacher.getState().sharesView);
    const text = JSON.stringify(look);
    if (text !== sentLook) link.send({ t: 'look', look });
    sentLook = text;
  }, LOOK_INTERVAL);
}

/** Sends the run so far, and then a step after each batch of its trace. A hidden page gets batches on time, but not timers. */
function sendRun(run: Run, session: Session, link: TeacherLink): () => void {
  let isStopped = false;
  let sent: number | undefined;
  const all: Input[] = [];
  let sentClock = '';
  let queue = Promise.resolve();
  let isQueued = false;
  const step = async (): Promise<void> => {
    isQueued = false;
    const start = sent === undefined ? await session.export() : undefined;
    const { inputs, status } = await session.progress(sent ?? 0);
    for (const input of inputs) all.push(input);
    await waitForConsent(all, inputs, () => isStopped);
    if (isStopped) return;
    const clock = clockOf(status);
    if (start !== undefined) {
      useTeacher.setState({ problem: undefined });
      link.send({ t: 'run', recording: { ...start, inputs, until: clock.until, hash: clock.hash } });
    }
    const text = JSON.stringify(clock);
    if (text !== sentClock) link.send({ t: 'step', inputs: start === undefined ? inputs : [], clock });
    sentClock = text;
    sent = (sent ?? 0) + inputs.length;
  };
  const reached = (): void => {
    if (isQueued) return;
    isQueued = true;
    queue = queue.then(step);
  };
  const listener = { see: () => undefined, reached };
  run.listeners.add(listener);
  reached();
  return () => {
    isStopped = true;
    run.listeners.delete(listener);
  };
}

function clockOf({ now, hash, speed, running }: SessionStatus): Clock {
  return { until: now, hash, speed: speed === Infinity ? 'max' : speed, running };
}
