import type { Clock } from '../../class/protocol.ts';
import { playText } from '../../course/experiment/stored-play.ts';
import type { Input, Session, SessionStatus } from '../../sim/session.ts';
import { Comparison } from '../experiment/comparison.ts';
import { useOpenExperiment } from '../experiment/open-experiment.ts';
import { inputsOf } from '../experiment/share-play.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { lookOf, lookOfExperiment } from './look.ts';
import { waitForConsent } from './secret-gate.ts';
import { useTeacher, type TeacherLink } from './teacher-link.ts';

/** Milliseconds between two looks at the teacher's view. */
const LOOK_INTERVAL = 250;

/** Sends what the page shows to the class, whichever run, branch or experiment that is. */
export function lead(page: Page, link: TeacherLink): void {
  /** `subject` is a run's session, or the run of an experiment's first column. Undo replaces either. */
  let led: { readonly subject: object; readonly stop: (() => void) | undefined } | undefined;
  let watched: { readonly shown: Comparison | Run | undefined; readonly stop: (() => void) | undefined } | undefined;
  let sentLook = '';
  const update = (): void => {
    const { run } = page.state.getState();
    const comparison = useOpenExperiment.getState()?.comparison;
    const shown = comparison ?? run;
    if (shown !== watched?.shown) {
      watched?.stop?.();
      watched = { shown, stop: shown?.state.subscribe(update) };
    }
    const session = run?.state.getState().session;
    const present = comparison ? comparison.state.getState().columns[0]?.run : session;
    const subject = useTeacher.getState().link === 'leading' ? present : undefined;
    if (subject === led?.subject) return;
    led?.stop?.();
    sentLook = '';
    led = subject && {
      subject,
      stop: comparison ? sendExperiment(comparison, link) : run && session && sendRun(run, session, link),
    };
    useTeacher.setState({ withheld: undefined });
  };
  page.state.subscribe(update);
  useTeacher.subscribe(update);
  useOpenExperiment.subscribe(update);
  update();
  setInterval(() => {
    const shown = watched?.shown;
    if (led === undefined || shown === undefined) return;
    const look =
      shown instanceof Comparison ? lookOfExperiment(shown) : lookOf(shown, useTeacher.getState().sharesView);
    const text = JSON.stringify(look);
    if (text !== sentLook) link.send({ t: 'look', look });
    sentLook = text;
  }, LOOK_INTERVAL);
}

/** Calls `step` now, and again whenever the returned function is called. Calls that come during a step share the next one. */
function inTurn(step: () => Promise<void>): () => void {
  let queue = Promise.resolve();
  let isQueued = false;
  const request = (): void => {
    if (isQueued) return;
    isQueued = true;
    queue = queue.then(() => {
      isQueued = false;
      return step();
    });
  };
  request();
  return request;
}

/** Sends the experiment's source once, and then its new moves and its clock after each step. */
function sendExperiment(comparison: Comparison, link: TeacherLink): () => void {
  let isStopped = false;
  let sent: number | undefined;
  let sentClock = '';
  const step = async (): Promise<void> => {
    const { play, hash, pace } = comparison;
    const moves = play.moves.slice(sent);
    if (sent === undefined || moves.length > 0) await waitForConsent(inputsOf(play), inputsOf(play), () => isStopped);
    if (isStopped) return;
    if (sent === undefined) {
      useTeacher.setState({ problem: undefined });
      link.send({ t: 'experiment', play: playText({ ...play, moves: [], duration: 0 }) });
    }
    const clock = clockOf({ ...pace, now: play.duration, hash });
    const text = JSON.stringify(clock);
    if (text !== sentClock || moves.length > 0) link.send({ t: 'moves', moves, clock });
    sentClock = text;
    sent = play.moves.length;
  };
  const unsubscribe = comparison.state.subscribe(inTurn(step));
  return () => {
    isStopped = true;
    unsubscribe();
  };
}

/** Sends the run so far, and then a step after each batch of its trace. A hidden page gets batches on time, but not timers. */
function sendRun(run: Run, session: Session, link: TeacherLink): () => void {
  let isStopped = false;
  let sent: number | undefined;
  const all: Input[] = [];
  let sentClock = '';
  const step = async (): Promise<void> => {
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
  const listener = { see: () => undefined, reached: inTurn(step) };
  run.listeners.add(listener);
  return () => {
    isStopped = true;
    run.listeners.delete(listener);
  };
}

function clockOf({ now, hash, speed, running }: Pick<SessionStatus, 'now' | 'hash' | 'speed' | 'running'>): Clock {
  return { until: now, hash, speed: speed === Infinity ? 'max' : speed, running };
}
