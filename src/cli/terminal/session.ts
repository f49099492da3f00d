import type { Deferred } from '../../sim/env.ts';
import { LINUX_NETWORK_COMMANDS, NETWORK_COMMANDS } from '../../unix/commands/network.ts';
import { FILE_COMMANDS } from '../../unix/commands/files.ts';
import { FILTER_COMMANDS } from '../../unix/commands/filters.ts';
import { SYSTEM_COMMANDS } from '../../unix/commands/system.ts';
import type { EditedFile, EditorAnswer } from '../../unix/editor.ts';
import { PacedOutput, SCREEN_BURST } from '../../unix/paced-output.ts';
import { Pipe } from '../../unix/pipe.ts';
import { Jobs } from '../../unix/shell/jobs.ts';
import { Shell } from '../../unix/shell/interpreter.ts';
import { sh } from '../../unix/shell/sh.ts';
import { needsMore } from '../../unix/shell/parser.ts';
import { runTask, Task, type CommandTable, type ContainerContext } from '../../unix/task.ts';
import { sessionCommands } from './commands.ts';
import { ETCD_PKI, HOME } from './home.ts';
import type { Laptop, Session } from './laptop.ts';
import { INTERRUPTED, type TerminalOutput, type TerminalRequest } from './messages.ts';
import { pasteHint } from '../text/paste-hint.ts';
import { PROFILE } from './profile.ts';

const HISTORY_LIMIT = 500;

/** One terminal: a shell that keeps its variables and directory from line to line. */
export class ShellSession implements Session {
  readonly laptop: Laptop;
  readonly id: number;
  readonly history: string[] = [];
  readonly #context: ContainerContext;
  #shell: Shell;
  readonly #jobs = new Jobs();
  readonly #output: PacedOutput;
  /** The line that runs now and where its input goes. */
  #running: { readonly task: Task; readonly input: Pipe } | undefined;
  /** Lines typed so far of a command that is not finished: an open quote, a loop, a here-document. */
  #unfinished = '';
  /** The page's answer to the request of a program. */
  #answer: Deferred<EditorAnswer> | undefined;
  #isEditing = false;
  #interrupts = 0;
  #exited = false;
  readonly #ended: () => void;

  constructor(laptop: Laptop, id: number, ended: () => void) {
    this.laptop = laptop;
    this.id = id;
    this.#ended = ended;
    this.#output = new PacedOutput(laptop.env, SCREEN_BURST);
    this.#context = {
      env: laptop.env,
      fs: laptop.fs,
      hostname: laptop.env.host,
      commands: laptopCommands(this),
      tasks: new Map(),
      nextPid: 2,
    };
    const vars = new Map([
      ['HOME', HOME],
      ['PATH', '/usr/local/bin:/usr/bin:/bin'],
      ['USER', 'user'],
      ['ETCDCTL_CACERT', `${ETCD_PKI}/ca.crt`],
      ['ETCDCTL_CERT', `${ETCD_PKI}/healthcheck-client.crt`],
      ['ETCDCTL_KEY', `${ETCD_PKI}/healthcheck-client.key`],
    ]);
    this.#shell = new Shell(this.#task(new Pipe(laptop.env), vars, HOME), 'bash', [], undefined, this.#jobs);
  }

  open(): void {
    this.#showPrompt();
  }

  #task(input: Pipe, vars: ReadonlyMap<string, string>, cwd: string): Task {
    const out = this.#output.sink((text) => this.#send({ session: this.id, kind: 'output', text }));
    return new Task(this.#context, { argv: ['bash'], vars, cwd, stdin: input, stdout: out, stderr: out, tty: true });
  }

  #send(message: TerminalOutput): void {
    this.laptop.env.print(`${JSON.stringify(message)}\n`);
  }

  prompt(text: string): void {
    this.#output.afterwards(() => this.#send({ session: this.id, kind: 'prompt', text }));
  }

  #showPrompt(): void {
    const ended = this.#unfinished === '' ? this.#jobs.ended() : '';
    if (ended !== '') this.#send({ session: this.id, kind: 'output', text: ended });
    const { cwd } = this.#shell.task;
    const place = cwd === HOME ? '~' : cwd.startsWith(`${HOME}/`) ? `~${cwd.slice(HOME.length)}` : cwd;
    this.prompt(this.#unfinished === '' ? `${this.laptop.env.host}:${place}$ ` : '> ');
  }

  line(text: string): void {
    this.#send({ session: this.id, kind: 'echo', text });
    if (this.#running !== undefined) return this.stdin(`${text}\n`);
    if (this.#unfinished === '' && text.trim() === '') return this.#showPrompt();
    const script = this.#unfinished + text;
    if (needsMore(faultWords(script))) {
      this.#unfinished = `${script}\n`;
      return this.#showPrompt();
    }
    this.#unfinished = '';
    this.history.push(script);
    if (this.history.length > HISTORY_LIMIT) this.history.shift();
    if (/^\s*(exit|logout)\b/.test(script)) return this.#exit();
    this.#run(script);
  }

  #run(script: string): void {
    const { env } = this.laptop;
    const input = new Pipe(env, true);
    const shell = new Shell(
      this.#task(input, this.#shell.task.vars, this.#shell.task.cwd),
      'bash',
      [],
      this.#shell,
      this.#jobs,
    );
    const running = { task: shell.task, input };
    this.#running = running;
    env.because(env.step({ by: 'terminal', line: script }), () =>
      env.spawn(async () => {
        const code = await runTask(shell.task, async () => {
          if (!shell.functions.has('dirs')) await shell.runScript(PROFILE);
          return shell.runScript(faultWords(script));
        });
        if (this.#running !== running) return;
        this.#running = undefined;
        this.#shell = shell;
        // The editor's command has died, for example with its ssh connection.
        if (this.#isEditing && !/&\s*$/.test(script)) this.answered({});
        this.#output.afterwards(() => env.trace({ type: 'command.end', session: this.id, line: script, status: code }));
        const hint = pasteHint(script, code);
        if (hint !== '') this.#send({ session: this.id, kind: 'output', text: hint });
        this.#showPrompt();
        this.#typedAhead(input.takeRest());
      }),
    );
  }

  /** The shell reads on where the program stopped: the first line runs, and the rest is its input. */
  #typedAhead(text: string): void {
    const [line = '', ...rest] = text.split('\n');
    if (rest.length === 0 || this.#exited) return;
    this.line(line);
    if (this.#running === undefined) this.#typedAhead(rest.join('\n'));
    else this.stdin(rest.join('\n'));
  }

  stdin(text: string): void {
    const input = this.#running?.input;
    if (input !== undefined) this.laptop.env.spawn(() => input.write(text).catch(() => undefined));
  }

  endOfInput(): void {
    if (this.#running !== undefined) return this.#running.input.close();
    this.#send({ session: this.id, kind: 'output', text: 'exit\n' });
    this.#exit();
  }

  /** Ctrl-C. As on every terminal, it also discards the lines that were typed ahead. */
  interrupt(): void {
    this.#send({ session: this.id, kind: 'output', text: INTERRUPTED });
    this.#interrupts++;
    this.#output.discard();
    this.answered({});
    if (this.#running === undefined) {
      this.#unfinished = '';
      return this.#showPrompt();
    }
    this.#running.input.takeRest();
    this.#running.task.kill('INT');
  }

  async ask(request: TerminalRequest): Promise<string | undefined> {
    return (await this.#request(request)).text;
  }

  edit(file: EditedFile): Promise<EditorAnswer> {
    return this.#request({ kind: 'edit', ...file });
  }

  /** Answers name no request, so requests go one at a time. */
  async #request(request: TerminalRequest): Promise<EditorAnswer> {
    const interrupts = this.#interrupts;
    while (this.#answer !== undefined) await this.#answer.promise;
    if (interrupts !== this.#interrupts) return {};
    this.#answer = this.laptop.env.deferred<EditorAnswer>();
    this.#isEditing ||= request.kind === 'edit';
    this.#send({ session: this.id, ...request });
    return this.#answer.promise;
  }

  answered(answer: EditorAnswer): void {
    if (this.#isEditing && answer.write?.quit !== false) {
      this.#isEditing = false;
      this.#send({ session: this.id, kind: 'editor-closed' });
    }
    this.#answer?.resolve(answer);
    this.#answer = undefined;
  }

  #exit(): void {
    for (const { task } of this.#jobs.all()) task.kill('HUP');
    this.#exited = true;
    this.#output.discard();
    this.#ended();
    this.#send({ session: this.id, kind: 'exit' });
  }
}

/** The words of `fault` are not the shell's: in `fault partition cp-1 -> cp-2` the arrow is no redirection. */
function faultWords(script: string): string {
  return script.replace(/^\s*fault\s+(.*)$/, (_, words: string) => `fault '${words.replaceAll("'", "'\\''")}'`);
}

function laptopCommands(session: Session): CommandTable {
  return {
    ...FILE_COMMANDS,
    ...FILTER_COMMANDS,
    ...SYSTEM_COMMANDS,
    ...NETWORK_COMMANDS,
    ...LINUX_NETWORK_COMMANDS,
    sh,
    bash: sh,
    ...sessionCommands(session),
  };
}
