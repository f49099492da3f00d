import { parseTime } from '../../../lib/time.ts';
import type { Micros } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import { filesLike } from '../../common/files-like.ts';

/** A line of a log file. */
export interface Line {
  readonly path: string;
  readonly at: Micros;
  /** Empty: the file is no container's log. */
  readonly stream: string;
  readonly message: string;
}

const CONTAINER_LINE = /^(\S+) (stdout|stderr) ([FP]) (.*)$/;

/** Reads the new lines of files. */
export class Tail {
  readonly #task: Task;
  readonly #patterns: readonly string[];
  readonly #exclude: readonly string[];
  /** Read characters by path. */
  readonly #read = new Map<string, number>();
  #skipsPresent: boolean;

  /** `fromStart`: also reads what the files contain at the beginning. */
  constructor(task: Task, patterns: readonly string[], exclude: readonly string[], fromStart: boolean) {
    this.#task = task;
    this.#patterns = patterns;
    this.#exclude = exclude;
    this.#skipsPresent = !fromStart;
  }

  lines(): readonly Line[] {
    const { fs } = this.#task;
    const skips = this.#skipsPresent;
    this.#skipsPresent = false;
    const hidden = new Set(this.#exclude.flatMap((pattern) => filesLike(this.#task, pattern)));
    const paths = this.#patterns
      .flatMap((pattern) => filesLike(this.#task, pattern))
      .filter((path) => !hidden.has(path));
    const present = new Set(paths);
    for (const path of this.#read.keys()) if (!present.has(path)) this.#read.delete(path);
    return paths.flatMap((path) => {
      const { size } = fs.status(path);
      const before = this.#read.get(path) ?? 0;
      if (size === before) return [];
      // A shorter file is a new one.
      const text = fs.read(path).slice(size < before ? 0 : before);
      const whole = text.slice(0, text.lastIndexOf('\n') + 1);
      this.#read.set(path, (size < before ? 0 : before) + whole.length);
      return skips ? [] : whole.split('\n').flatMap((line) => (line === '' ? [] : [this.#lineOf(path, line)]));
    });
  }

  #lineOf(path: string, line: string): Line {
    const [, time = '', stream = '', , message = line] = CONTAINER_LINE.exec(line) ?? [];
    return { path, at: parseTime(time) ?? this.#task.env.now(), stream, message };
  }
}
