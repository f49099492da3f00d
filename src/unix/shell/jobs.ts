import { SIGNAL_NUMBERS, type Task } from '../task.ts';

/** A background command. */
export interface Job {
  readonly number: number;
  readonly task: Task;
  /** The typed text without `&`. */
  readonly text: string;
  readonly done: Promise<number>;
}

/** Column in which bash prints the command after the job's state. */
const STATE_WIDTH = 24;

/** A shell forgets older jobs that nobody has waited for. */
const MAX_ENDED = 256;

const ENDS: Readonly<Record<string, string>> = {
  HUP: 'Hangup',
  INT: 'Interrupt',
  QUIT: 'Quit',
  KILL: 'Killed',
  TERM: 'Terminated',
};

/** The jobs of a shell. An interactive shell keeps them between lines and reports when they end. */
export class Jobs {
  readonly #jobs = new Map<number, Job>();
  readonly #codes = new Map<number, number>();

  /** Models bash: the next number follows the highest one in use. */
  add(task: Task, text: string, done: Promise<number>): Job {
    const number = Math.max(0, ...this.#jobs.keys()) + 1;
    const oldest = this.#codes.size < MAX_ENDED ? undefined : this.all().find((job) => this.hasEnded(job));
    if (oldest !== undefined) this.remove(oldest);
    const job: Job = { number, task, text, done: done.then((code) => (this.#codes.set(number, code), code)) };
    this.#jobs.set(number, job);
    return job;
  }

  all(): readonly Job[] {
    return [...this.#jobs.values()];
  }

  remove({ number }: Job): void {
    this.#jobs.delete(number);
    this.#codes.delete(number);
  }

  /** `%1`, `%%`, `%-`, `%sleep` or a process id. */
  find(word: string): Job | undefined {
    const all = this.all();
    if (!word.startsWith('%')) return all.find(({ task }) => String(task.pid) === word);
    const name = word.slice(1);
    if (name === '' || name === '%' || name === '+') return all.at(-1);
    if (name === '-') return all.at(-2) ?? all.at(-1);
    return /^\d+$/.test(name) ? this.#jobs.get(Number(name)) : all.findLast(({ text }) => text.startsWith(name));
  }

  /** Reports each job that ended since the last call. */
  ended(): string {
    let text = '';
    for (const job of this.all()) {
      if (!this.#codes.has(job.number)) continue;
      text += this.line(job);
      this.remove(job);
    }
    return text;
  }

  /** `[1]+  Running                 sleep 100 &` */
  line(job: Job): string {
    const all = this.all();
    const mark = job === all.at(-1) ? '+' : job === all.at(-2) ? '-' : ' ';
    const code = this.#codes.get(job.number);
    const state = code === undefined ? 'Running' : endOf(code);
    return `[${job.number}]${mark}  ${state.padEnd(STATE_WIDTH)}${job.text}${code === undefined ? ' &' : ''}\n`;
  }

  hasEnded({ number }: Job): boolean {
    return this.#codes.has(number);
  }
}

/** How a shell reports the end of a process. */
export function endOf(code: number): string {
  const signal = Object.entries(SIGNAL_NUMBERS).find(([, number]) => code === 128 + number)?.[0];
  const text = signal === undefined ? undefined : ENDS[signal];
  return text ?? (code === 0 ? 'Done' : `Exit ${code}`);
}
