// The shell at a prompt. The laptop, ssh and kubectl exec all use this one.
import { limited } from '../../lib/limits.ts';
import { continueUnder } from '../../sim/continue-under.ts';
import { exitCodeAfter, Killed, type Task } from '../task.ts';
import { interruptGroup } from '../terminal/interrupt.ts';
import type { Prompt } from '../terminal/messages.ts';
import type { Terminal, Typed } from '../terminal/terminal.ts';
import { Exit } from './control.ts';
import { Shell } from './interpreter.ts';
import { Jobs } from './jobs.ts';
import { needsMore } from './parser.ts';
import { PROFILE, READ_BASHRC } from './profile.ts';
import { placeOf, promptOf } from './prompt.ts';

const MAX_HISTORY = 500;

/** The laptop's own shell, which belongs to a tab of the page. */
export interface Outermost {
  /** Changes a line before it is parsed. */
  rewrite(line: string): string;
  readonly skipsBashrc: boolean;
}

/** Prompts for commands until `exit` or Ctrl-D. A login shell's name starts with a dash. */
export async function runInteractive(
  task: Task,
  terminal: Terminal,
  name: string,
  outermost?: Outermost,
): Promise<number> {
  const shell = new Shell(task, name, [], undefined, new Jobs());
  for (const signal of ['INT', 'TERM', 'QUIT'] as const) task.ignored.add(signal);
  try {
    return await shell.runWithExitTrap(() => new Session(shell, terminal, outermost).run());
  } finally {
    if (task.isKilled || outermost !== undefined) for (const job of shell.jobs.all()) job.task.signal('HUP');
  }
}

class Session {
  readonly #shell: Shell;
  readonly #terminal: Terminal;
  readonly #outermost: Outermost | undefined;
  readonly #nested: { readonly nested?: true };
  #isExiting = false;

  constructor(shell: Shell, terminal: Terminal, outermost: Outermost | undefined) {
    this.#shell = shell;
    this.#terminal = terminal;
    this.#outermost = outermost;
    this.#nested = outermost === undefined ? { nested: true } : {};
  }

  async run(): Promise<number> {
    const shell = this.#shell;
    const { task, name } = shell;
    const isBash = name.endsWith('bash');
    if (isBash) await this.#execute(this.#outermost?.skipsBashrc === true ? PROFILE : PROFILE + READ_BASHRC);
    while (!this.#isExiting) {
      const line = await this.#readCommand();
      if (line === undefined) break;
      if (shell.history.push(line) > MAX_HISTORY) shell.history.shift();
      const isExit = /^\s*(?:exit|logout)\b/.test(line);
      if (isExit && this.#outermost !== undefined) return 0;
      await (isExit ? this.#execute(line) : this.#runCommand(line));
    }
    if (isBash) await task.printError(name.startsWith('-') ? 'logout\n' : 'exit\n');
    return shell.status;
  }

  /** Reads lines until the command is complete. Undefined: Ctrl-D. */
  async #readCommand(): Promise<string | undefined> {
    const { task, jobs } = this.#shell;
    const ended = jobs.ended();
    if (ended !== '') await task.printError(ended);
    for (let script = ''; ;) {
      const typed = await this.#prompt(
        script === '' ? { text: promptOf(this.#shell) } : { text: '> ', continues: true },
      );
      if (typed === undefined) {
        script = '';
        continue;
      }
      await continueUnder(task.env, typed.cause);
      if (typed.text === undefined) return undefined;
      script = limited(script + typed.text);
      const line = script.replace(/\n$/, '');
      if (line.trim() === '') script = '';
      else if (!needsMore(this.#outermost?.rewrite(line) ?? line)) return line;
    }
  }

  /** Undefined: Ctrl-C. */
  async #prompt(prompt: Pick<Prompt, 'text' | 'continues'>): Promise<Typed | undefined> {
    const { task, jobs } = this.#shell;
    const input = this.#terminal.foreground(() => task.interrupt());
    this.#terminal.report({
      kind: 'prompt',
      ...prompt,
      place: placeOf(this.#shell, this.#outermost === undefined),
      ...this.#nested,
      ...(jobs.all().some((job) => !jobs.hasEnded(job)) && { hasJobs: true }),
    });
    try {
      return await task.wait(input.next());
    } catch (error) {
      if (!(error instanceof Killed) || task.isKilled) throw error;
      return undefined;
    } finally {
      task.resume();
      input.leave();
    }
  }

  async #runCommand(line: string): Promise<void> {
    const { task } = this.#shell;
    await continueUnder(task.env, task.env.step({ by: 'terminal', line, ...this.#nested }));
    await this.#execute(this.#outermost?.rewrite(line) ?? line);
    this.#terminal.report({ kind: 'end', line, status: this.#shell.status, ...this.#nested });
    task.checkAlive();
  }

  /** Ctrl-C abandons the script, but waits for programs that handle SIGINT. A second Ctrl-C kills those. */
  async #execute(script: string): Promise<void> {
    const shell = this.#shell;
    const { task } = shell;
    const earlier = new Set(task.children());
    let survivors: readonly Task[] = [];
    const stdin = this.#terminal.foreground(() => {
      for (const survivor of survivors) survivor.kill('KILL');
      survivors = task.children().flatMap((child) => (earlier.has(child) ? [] : interruptGroup(child)));
      task.handlers.get('INT')?.();
      task.interrupt();
    });
    const run = (): Promise<number> =>
      shell.runText(script, { stdin, stdout: task.stdout, stderr: task.stderr }).catch((error: unknown) => {
        // Closing the tab would hide the error that made a script exit.
        this.#isExiting = error instanceof Exit && this.#outermost === undefined;
        throw error;
      });
    const exitCode = (error: unknown): Promise<number> => exitCodeAfter(task, error);
    shell.status = await shell.untilExit(run).catch(exitCode);
    shell.turns.reset();
    task.resume();
    for (const { exited } of survivors) await task.wait(exited.promise).catch(exitCode);
    task.resume();
    stdin.leave();
  }
}
