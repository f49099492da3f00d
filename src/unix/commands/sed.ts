import { checkLength, limited } from '../../lib/limits.ts';
import type { Match } from '../../lib/regexp.ts';
import type { Command, Task } from '../task.ts';
import { readOperands } from './files.ts';
import { linesIn, linesOf } from './input.ts';
import { eachOperand } from './operands.ts';
import { parse, ScriptError, type Address, type Step } from './sed-script.ts';
import { refuse } from './refuse.ts';
import { expandReplacement } from './sed-escapes.ts';

/** Edits text line by line. */
export const sed: Command = async (task) => {
  const scripts: string[] = [];
  const operands: string[] = [];
  let [quiet, extended, inPlace] = [false, false, false];
  let suffix = '';
  const args = task.argv.slice(1);
  while (args.length > 0) {
    const arg = args.shift() ?? '';
    if (arg === '-e') scripts.push(args.shift() ?? '');
    else if (arg === '-f') scripts.push(task.fs.read(task.path(args.shift() ?? '')).replace(/\n$/, ''));
    else if (arg === '-n') quiet = true;
    else if (arg === '-E' || arg === '-r') extended = true;
    else if (arg.startsWith('-i')) [inPlace, suffix] = [true, arg.slice(2)];
    else if (arg === '--') operands.push(...args.splice(0));
    else operands.push(arg);
  }
  const script = scripts.length > 0 ? scripts.join('\n') : operands.shift();
  if (script === undefined) {
    await task.printError('Usage: sed [-i[SFX]] [-nrE] [-f FILE]... [-e CMD]... [FILE]...\n');
    return 1;
  }
  let steps: readonly Step[];
  try {
    steps = parse(script, extended);
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    if (error.isMissing) return refuse(task, error.message);
    await task.printError(`sed: ${error.message}\n`);
    return 1;
  }
  if (inPlace)
    return eachOperand(task, operands, async (operand) => {
      let edited = '';
      const editor = new Editor(task, steps, quiet, async (text) => void (edited = limited(edited + text)));
      await editor.edit(task.fs.read(task.path(operand)));
      const path = task.path(operand);
      if (suffix !== '') task.fs.write(path + suffix, task.fs.read(path));
      task.fs.write(path, edited);
    });
  const editor = new Editor(task, steps, quiet, (text) => task.print(text));
  if (operands.length > 0) {
    let all = '';
    const code = await readOperands(task, operands, async (text) => {
      all = limited(all + (all === '' || all.endsWith('\n') ? '' : '\n') + text);
    });
    await editor.edit(all);
    return editor.exitCode ?? code;
  }
  // The input may be a command that never ends.
  let held: string | undefined;
  for await (const line of linesIn(task, '-')) {
    if (held !== undefined) await editor.take(held, false);
    held = line;
    if (editor.exitCode !== undefined) break;
  }
  if (held !== undefined && editor.exitCode === undefined) await editor.take(held, true);
  await editor.finish();
  return editor.exitCode ?? 0;
};

/** Applies a script to lines. */
class Editor {
  exitCode: number | undefined;
  readonly #task: Task;
  readonly #steps: readonly Step[];
  readonly #quiet: boolean;
  readonly #write: (text: string) => Promise<void>;
  #number = 0;
  /** The input's last line has no newline. Then the last line of the output has none either. */
  #isOpen = false;
  #owesNewline = false;
  #space = '';
  #held = '';
  /** The script reads on with the next line, at this step. */
  #resume: { readonly at: number; readonly append: boolean } | undefined;

  constructor(task: Task, steps: readonly Step[], quiet: boolean, print: (text: string) => Promise<void>) {
    this.#task = task;
    this.#steps = steps;
    this.#quiet = quiet;
    this.#write = print;
  }

  async #print(text: string): Promise<void> {
    const all = (this.#owesNewline ? '\n' : '') + text;
    this.#owesNewline = this.#isOpen;
    await this.#write(this.#isOpen ? all.replace(/\n$/, '') : all);
  }

  async edit(text: string): Promise<void> {
    const lines = linesOf(text);
    for (const [index, line] of lines.entries()) {
      if (this.exitCode !== undefined) return;
      const isLast = index === lines.length - 1;
      await this.take(isLast && !text.endsWith('\n') ? line : `${line}\n`, isLast);
    }
    await this.finish();
  }

  /** The input ended while `N` waited for a line. */
  async finish(): Promise<void> {
    if (this.#resume?.append === true && !this.#quiet) await this.#print(`${this.#space}\n`);
    this.#resume = undefined;
  }

  /** `text`: a line with its newline. */
  async take(text: string, last: boolean): Promise<void> {
    const line = text.replace(/\n$/, '');
    this.#isOpen = line === text;
    this.#number++;
    const resumed = this.#resume;
    this.#resume = undefined;
    this.#space = resumed?.append === true ? `${this.#space}\n${line}` : line;
    let after = '';
    let substituted = false;
    let at = resumed?.at ?? 0;
    const goTo = (label: string): void => {
      const target = this.#steps.findIndex((step) => step.name === ':' && step.text === label);
      at = label === '' || target < 0 ? this.#steps.length : target;
    };
    while (at < this.#steps.length) {
      const step = this.#steps[at++];
      if (step === undefined) break;
      checkLength(Math.max(this.#space.length, this.#held.length, after.length));
      // `N` and a jump do not read the text, and scripts use them to join all lines.
      await this.#task.pace('N:b'.includes(step.name) && step.from?.kind !== 'match' ? 1 : 2 + this.#space.length / 16);
      if (this.#selects(step, last) === step.negated) {
        if (step.name === '{') at = step.end;
        continue;
      }
      switch (step.name) {
        case 's':
          if (await this.#substitute(step)) substituted = true;
          break;
        case 'y':
          this.#space = [...this.#space].map((letter) => step.letters?.get(letter) ?? letter).join('');
          break;
        case 'd':
          return this.#end(after, false);
        case 'D':
          if (!this.#space.includes('\n')) return this.#end(after, false);
          this.#space = this.#space.slice(this.#space.indexOf('\n') + 1);
          at = 0;
          break;
        case 'p':
          await this.#print(`${this.#space}\n`);
          break;
        case 'P':
          await this.#print(`${this.#space.split('\n')[0] ?? ''}\n`);
          break;
        case '=':
          await this.#print(`${this.#number}\n`);
          break;
        case 'a':
          after += `${step.text}\n`;
          break;
        case 'i':
          await this.#print(`${step.text}\n`);
          break;
        case 'c':
          if (step.to === undefined || step.until === undefined || last) await this.#print(`${step.text}\n`);
          return this.#end(after, false);
        case 'r': {
          const path = this.#task.path(step.text);
          if (this.#task.fs.kind(path) === 'file') after += this.#task.fs.read(path);
          break;
        }
        case 'w':
          this.#task.fs.append(this.#task.path(step.text), `${this.#space}\n`);
          break;
        case 'h':
          this.#held = this.#space;
          break;
        case 'H':
          this.#held += `\n${this.#space}`;
          break;
        case 'g':
          this.#space = this.#held;
          break;
        case 'G':
          this.#space += `\n${this.#held}`;
          break;
        case 'x':
          [this.#space, this.#held] = [this.#held, this.#space];
          break;
        case 'n':
          if (last) return this.#end(after, true);
          await this.#end(after, true);
          this.#resume = { at, append: false };
          return;
        case 'N':
          if (last) return this.#end(after, true);
          if (after !== '') await this.#print(after);
          this.#resume = { at, append: true };
          return;
        case 'q':
        case 'Q':
          this.exitCode = Number(step.text || 0);
          return this.#end(after, step.name === 'q');
        case 'b':
          goTo(step.text);
          break;
        case 't':
          if (substituted) goTo(step.text);
          substituted = false;
          break;
        default:
      }
    }
    return this.#end(after, true);
  }

  async #end(after: string, shows: boolean): Promise<void> {
    const text = (shows && !this.#quiet ? `${this.#space}\n` : '') + after;
    if (text !== '') await this.#print(text);
  }

  #selects(step: Step, last: boolean): boolean {
    const { from, to } = step;
    if (from === undefined) return true;
    if (to === undefined) return this.#fits(from, last);
    if (step.until === undefined) {
      if (!this.#fits(from, last)) return false;
      const end = to.kind === 'line' ? to.number : to.kind === 'after' ? this.#number + to.count : 'open';
      step.until = typeof end === 'number' && end <= this.#number ? undefined : end;
      return true;
    }
    if (step.until === 'open' ? this.#fits(to, last) : this.#number >= step.until) step.until = undefined;
    return true;
  }

  #fits(address: Address, last: boolean): boolean {
    switch (address.kind) {
      case 'line':
        if (address.step === undefined || address.step === 0) return this.#number === address.number;
        return this.#number >= address.number && (this.#number - address.number) % address.step === 0;
      case 'last':
        return last;
      case 'match':
        return address.pattern.test(this.#space);
      case 'after':
        return false;
    }
  }

  async #substitute({ substitution, text }: Step): Promise<boolean> {
    if (substitution === undefined) return false;
    const { pattern, replacement, all, nth, prints } = substitution;
    let count = 0;
    let changed = false;
    const edit = (found: Match): string => {
      if (++count < nth) return found[0];
      changed = true;
      return expandReplacement(replacement, found);
    };
    this.#space = pattern.replace(this.#space, edit, all ? Infinity : nth);
    if (changed && prints) await this.#print(`${this.#space}\n`);
    if (changed && text !== '') this.#task.fs.append(this.#task.path(text), `${this.#space}\n`);
    return changed;
  }
}
