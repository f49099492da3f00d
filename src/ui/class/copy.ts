import type { Clock } from '../../class/protocol.ts';
import { must } from '../../lib/assert.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Session } from '../../sim/session.ts';
import { branchesOf } from '../session/branches/branches.ts';
import type { HubRun, OpenOptions } from '../session/hub.ts';
import { optionsOfRecording } from '../session/options.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import type { ClassRun, Position } from './class-run.ts';

/** A copy that catches up looks at the class again after this much of the run. */
const MAX_STEP: Micros = 10 * SECOND;
const NOT_YOURS = 'Your teacher controls the clock. Choose "Try it yourself" to get your own cluster.';

/** A student's execution of the teacher's run. It is branch A of the page, and only the teacher's clock moves it. */
export class Copy implements Position {
  readonly run: Run;
  /** Resolves to false if the copy did not start. */
  readonly ready: Promise<boolean>;
  /** Resolves when the page opens another run. A closed run never answers. */
  readonly closed: Promise<void>;
  /** The copy began as this run. */
  readonly origin: ClassRun;
  source: ClassRun;
  scheduled: number;
  at: Micros = 0;
  hash = '';
  isClosed = false;
  #opened: HubRun | undefined;
  /** The hub runs in short steps at full speed. The page shows the teacher's pace instead. */
  #pace = { running: true, speed: Infinity };

  constructor(page: Page, source: ClassRun) {
    this.origin = source;
    this.source = source;
    this.scheduled = source.inputs.length;
    const recording = { ...source.start, inputs: [...source.inputs] };
    const options: OpenOptions = { ...optionsOfRecording(recording, false), placement: 'in-thread' };
    const opening = page.open(options, undefined, {
      open: (watch, report) =>
        must(page.hub).open(
          { ...options, unobserved: true },
          (batch, status) => watch(batch, { ...status, ...this.#pace }),
          report,
        ),
      arrive: (opened) => this.#arrive(opened),
    });
    this.ready = opening.then((run) => run !== undefined);
    const { run, opened } = page.state.getState();
    this.run = must(run);
    this.run.state.setState({ replaying: false, isReadOnly: true });
    const branches = branchesOf(page);
    branches.rename('A', 'the class');
    branches.pin('A', true);
    this.closed = new Promise((resolve) => {
      const stop = page.state.subscribe((now) => {
        if (now.opened === opened) return;
        stop();
        this.isClosed = true;
        resolve();
      });
    });
  }

  /** Runs towards the clock's time, and never beyond it. False: the run has stopped with an error. */
  async advance(source: ClassRun, clock: Clock): Promise<boolean> {
    const opened = must(this.#opened);
    const inputs = source.inputs.slice(this.scheduled);
    const to = Math.min(clock.until, this.at + MAX_STEP);
    const keepsUp = to === clock.until && clock.speed !== 'max';
    this.#pace = { running: clock.running || to < clock.until, speed: keepsUp ? Number(clock.speed) : Infinity };
    this.source = source;
    this.scheduled = source.inputs.length;
    if (inputs.length > 0) await opened.schedule(inputs);
    // A pause tells the page the new pace.
    await (to > this.at ? opened.session.runUntil(to) : opened.session.pause());
    const { now, hash, error } = await opened.session.status();
    this.at = now;
    this.hash = hash;
    return error === undefined;
  }

  async #arrive(opened: HubRun): Promise<boolean> {
    this.#opened = opened;
    await opened.observe();
    this.run.work.handOver();
    this.run.state.setState({ session: readOnly(opened.session) });
    return true;
  }
}

function readOnly(session: Session): Session {
  const refuse = (): Promise<never> => Promise.reject(new Error(NOT_YOURS));
  const moves = { pause: refuse, resume: refuse, toggle: refuse, step: refuse, setSpeed: refuse, runUntil: refuse };
  return { ...session, ...moves, input: refuse, terminateWorker: refuse };
}
