import type { EditorAnswer } from '../../unix/editor.ts';
import { PacedOutput, SCREEN_BURST } from '../../unix/paced-output.ts';
import { runInteractive } from '../../unix/shell/interactive.ts';
import { runTask, Task, type ContainerContext } from '../../unix/task.ts';
import type { Prompt, TerminalEvent } from '../../unix/terminal/messages.ts';
import { Terminal } from '../../unix/terminal/terminal.ts';
import { pasteHint } from '../text/paste-hint.ts';
import { laptopCommands } from './commands.ts';
import { Hints } from './hints/hints.ts';
import { ETCD_PKI, HOME } from './home.ts';
import type { Laptop } from './laptop.ts';
import { INTERRUPTED, SETUP_SESSION, type TerminalOutput, type TerminalRequest } from './messages.ts';
import { withStandInReports } from './stand-in-reports.ts';

const VARIABLES = new Map([
  ['HOME', HOME],
  ['PATH', '/usr/local/bin:/usr/bin:/bin'],
  ['USER', 'user'],
  ['ETCDCTL_CACERT', `${ETCD_PKI}/ca.crt`],
  ['ETCDCTL_CERT', `${ETCD_PKI}/healthcheck-client.crt`],
  ['ETCDCTL_KEY', `${ETCD_PKI}/healthcheck-client.key`],
]);

/** One terminal tab. It starts a shell, and translates between that shell's terminal and the page. */
export class ShellSession {
  readonly #laptop: Laptop;
  readonly #id: number;
  readonly #output: PacedOutput;
  readonly #terminal: Terminal;
  /** The page's answers name no request, so only the first one is open. */
  readonly #requests: { readonly id: number; readonly request: TerminalRequest }[] = [];
  #isEditing = false;
  /** The page draws the first prompt itself, unless it has opened the session. */
  #skipsPrompt = true;
  /** The output of hidden terminals decides scores, so they get no hints. */
  readonly #hints: Hints | undefined;
  /** The messages that wait while a hint is being looked up, so that it comes before the prompt. */
  readonly #held: TerminalOutput[] = [];
  #pendingHints = 0;

  constructor(laptop: Laptop, id: number, ended: () => void) {
    const { env, fs } = laptop;
    this.#laptop = laptop;
    this.#id = id;
    this.#output = new PacedOutput(env, SCREEN_BURST);
    const terminal = (this.#terminal = new Terminal(env, (event) => this.#output.afterwards(() => this.#show(event))));
    const isHidden = id >= SETUP_SESSION;
    // The output is paced, so the hints must learn of each event in the same order.
    const tell = (event: (hints: Hints) => void): void =>
      this.#output.afterwards(() => this.#hints && event(this.#hints));
    const commands = laptopCommands(laptop, () => tell((hints) => hints.wrotePolicy()));
    const context: ContainerContext = {
      env,
      fs,
      hostname: env.host,
      commands: isHidden ? commands : withStandInReports(commands),
      tasks: new Map(),
      nextPid: 2,
      onMissingProgram: (name, explanation) => tell((hints) => hints.missedProgram(name, explanation)),
      onRefused: (host, port) => tell((hints) => hints.refused(host, port)),
    };
    const out = this.#output.sink((text) => this.#print(text));
    const streams = { stdin: terminal.foreground(() => undefined), stdout: out, stderr: out, tty: true, terminal };
    const task = new Task(context, { argv: ['bash'], vars: VARIABLES, cwd: HOME, ...streams });
    this.#hints = isHidden ? undefined : new Hints(laptop, task, (lookUp) => this.#showHint(lookUp));
    // A student's aliases must not change the hidden commands that set up and score a task.
    const options = { rewrite: faultWords, skipsBashrc: isHidden };
    env.spawn(async () => {
      await runTask(task, () => runInteractive(task, terminal, 'bash', options));
      this.#output.discard();
      ended();
      this.#send({ session: id, kind: 'exit' });
    });
  }

  open(): void {
    this.#skipsPrompt = false;
    this.#terminal.greet();
  }

  line(text: string): void {
    this.#send({ session: this.#id, kind: 'echo', text });
    this.#terminal.type(`${text}\n`);
  }

  stdin(text: string): void {
    this.#terminal.type(text);
  }

  endOfInput(): void {
    this.#terminal.type(undefined);
  }

  /** Ctrl-C. As on every terminal, it also discards the lines that were typed ahead. */
  interrupt(): void {
    this.#send({ session: this.#id, kind: 'output', text: INTERRUPTED });
    this.#output.discard();
    for (const { id } of this.#requests.splice(1)) this.#terminal.answer({ id, answer: {} });
    this.answered({});
    this.#terminal.interrupt();
  }

  answered(answer: EditorAnswer): void {
    if (this.#isEditing && answer.write?.quit !== false) {
      this.#isEditing = false;
      this.#send({ session: this.#id, kind: 'editor-closed' });
    }
    const open = this.#requests.shift();
    if (open !== undefined) this.#terminal.answer({ id: open.id, answer });
    this.#askPage();
  }

  #print(text: string): void {
    this.#send({ session: this.#id, kind: 'output', text });
    this.#hints?.printed(text);
  }

  #showHint(lookUp: () => Promise<string>): void {
    this.#pendingHints++;
    this.#laptop.env.spawn(async () => {
      const text = await lookUp();
      const held = this.#held;
      const prompt = held.findIndex(({ kind }) => kind !== 'output');
      if (text !== '') held.splice(prompt < 0 ? held.length : prompt, 0, { session: this.#id, kind: 'output', text });
      if (--this.#pendingHints === 0) for (const message of held.splice(0)) this.#send(message);
    });
  }

  #show(event: TerminalEvent): void {
    if (event.kind === 'prompt') this.#showPrompt(event);
    else if (event.kind === 'end') this.#commandEnded(event);
    else if (
      event.kind === 'ask' &&
      this.#requests.push({ id: event.id, request: event.request as TerminalRequest }) === 1
    )
      this.#askPage();
  }

  #showPrompt(prompt: Prompt): void {
    if (this.#skipsPrompt) return void (this.#skipsPrompt = false);
    this.#send({ session: this.#id, ...prompt });
    const { unread } = this.#terminal;
    if (unread !== undefined) this.#send({ session: this.#id, kind: 'echo', text: unread.replace(/\n$/, '') });
  }

  #commandEnded({ line, status, nested }: Extract<TerminalEvent, { kind: 'end' }>): void {
    // The editor's command has died, for example with its ssh connection.
    if (this.#isEditing && !/&\s*$/.test(line)) this.answered({});
    this.#laptop.env.trace({ type: 'command.end', session: this.#id, line, status, ...(nested && { nested }) });
    const hint = pasteHint(line, status) + (this.#hints?.commandEnded(status) ?? '');
    if (hint !== '') this.#send({ session: this.#id, kind: 'output', text: hint });
  }

  #askPage(): void {
    const request = this.#requests[0]?.request;
    if (request === undefined) return;
    this.#isEditing ||= request.kind === 'edit';
    this.#send({ session: this.#id, ...request });
  }

  #send(message: TerminalOutput): void {
    if (this.#pendingHints === 0) this.#laptop.env.print(`${JSON.stringify(message)}\n`);
    else this.#held.push(message);
  }
}

/** The words of `fault` are not the shell's: in `fault partition cp-1 -> cp-2` the arrow is no redirection. */
function faultWords(script: string): string {
  return script.replace(/^\s*fault\s+(.*)$/, (_, words: string) => `fault '${words.replaceAll("'", "'\\''")}'`);
}
