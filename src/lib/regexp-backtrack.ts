// Matches the expressions that RE2 cannot: back-references, look-around and large counts. It may need exponential time, so it counts steps.
import { Budget, deeper } from './limits.ts';

export const MAX_STEPS = 2_000_000;
const MAX_PROGRAM = 1_000_000;

export class PatternSyntaxError extends Error {
  override readonly name = 'PatternSyntaxError';
}

type Accepts = (character: string) => boolean;
/** Compiles a pattern of one character. Undefined: it is invalid. */
type CharacterTest = (atom: string, flags: string) => Accepts | undefined;

/** Jumps are relative, so a repetition can copy its part. */
type Instruction =
  | { readonly op: 'character'; readonly accepts: Accepts }
  | { readonly op: 'assert'; readonly holds: (text: string, at: number) => boolean }
  /** Goes on at `first`, and at `second` if that fails. */
  | { readonly op: 'split'; readonly first: number; readonly second: number }
  | { readonly op: 'jump'; readonly by: number }
  /** `save` notes the place in a slot. `moved` fails if it is still there, which ends a loop over nothing. */
  | { readonly op: 'save' | 'moved'; readonly slot: number }
  | { readonly op: 'reference'; readonly group: string; readonly ignoresCase: boolean }
  | { readonly op: 'look'; readonly program: Program; readonly behind: boolean; readonly negated: boolean };
type Program = readonly Instruction[];

const isWord = (text: string, at: number): boolean => /\w/.test(text.charAt(at));
const ASSERTIONS: Readonly<Record<string, (text: string, at: number) => boolean>> = {
  '^': (_, at) => at === 0,
  $: (text, at) => at === text.length,
  '\\A': (_, at) => at === 0,
  '\\z': (text, at) => at === text.length,
  'm^': (text, at) => at === 0 || text[at - 1] === '\n',
  m$: (text, at) => at === text.length || text[at] === '\n',
  '\\b': (text, at) => isWord(text, at - 1) !== isWord(text, at),
  '\\B': (text, at) => isWord(text, at - 1) === isWord(text, at),
};
const ATOM =
  /\[\^?\]?(?:\[:\w+:\]|\\.|(?!\[:\w+:\])[^\]\\])*\]|\\(?:[pPxu]\{\w+\}|[pP]\w|x[\da-fA-F]{2}|u[\da-fA-F]{4}|c[A-Za-z]|.)|[^*+?[\\]/suy;

class Compiler {
  readonly names: Record<string, number> = Object.create(null) as Record<string, number>;
  groups = 1;
  /** Loops have negative slots. */
  #loops = 0;
  #at = 0;
  #flags: string;
  readonly #pattern: string;
  readonly #characterTest: CharacterTest;
  readonly #size = new Budget(MAX_PROGRAM, 'parts of a regular expression');

  constructor(pattern: string, flags: string, characterTest: CharacterTest) {
    this.#pattern = pattern;
    this.#flags = flags;
    this.#characterTest = characterTest;
  }

  program(): Program {
    const program = this.#choice();
    if (this.#at < this.#pattern.length) throw new PatternSyntaxError();
    return program;
  }

  #take(token: RegExp): RegExpExecArray | undefined {
    token.lastIndex = this.#at;
    const found = token.exec(this.#pattern) ?? undefined;
    this.#at += found?.[0].length ?? 0;
    return found;
  }

  #choice(): Program {
    const choices = [this.#sequence()];
    while (this.#take(/\|/y) !== undefined) choices.push(this.#sequence());
    let left = choices.reduce((sum, { length }) => sum + length + 2, -2);
    this.#size.spend(left);
    return choices.flatMap((choice): Program => {
      left -= choice.length + 2;
      if (left < 0) return choice;
      return [{ op: 'split', first: 1, second: choice.length + 2 }, ...choice, { op: 'jump', by: left + 1 }];
    });
  }

  #sequence(): Program {
    const parts: Program[] = [];
    while (!'|)'.includes(this.#pattern.charAt(this.#at))) parts.push(this.#repeated(this.#atom()));
    return parts.flat();
  }

  #repeated(part: Program): Program {
    const found = this.#take(/(?:([*+?])|\{(\d+)(,\d*)?\})(\??)/y);
    if (found === undefined) return part;
    const [, sign, from, to, lazy] = found;
    const min = sign === undefined ? Number(from) : Number(sign === '+');
    const max = sign === '?' ? 1 : sign !== undefined || to === ',' ? Infinity : Number(to?.slice(1) ?? min);
    if (max < min) throw new PatternSyntaxError();
    this.#size.spend((max === Infinity ? min + 1 : max) * (part.length + 1));
    const split = (skip: number): Instruction =>
      lazy === '' ? { op: 'split', first: 1, second: skip } : { op: 'split', first: skip, second: 1 };
    const parts = Array.from({ length: min }, () => part);
    const slot = -++this.#loops;
    if (max === Infinity)
      parts.push([
        split(part.length + 4),
        { op: 'save', slot },
        ...part,
        { op: 'moved', slot },
        { op: 'jump', by: -part.length - 3 },
      ]);
    else for (let left = max - min; left > 0; left--) parts.push([split(left * (part.length + 1)), ...part]);
    return parts.flat();
  }

  #atom(): Program {
    const [, on = '', off = '', end] = this.#take(/\(\?([ims]*)(?:-([ims]+))?([:)])/y) ?? [];
    if (end !== undefined) {
      const outer = this.#flags;
      this.#flags = [...new Set(outer + on)].filter((flag) => !off.includes(flag)).join('');
      return end === ')' ? [] : this.#inside(outer);
    }
    const [, behind, sign] = this.#take(/\(\?(<?)([=!])/y) ?? [];
    if (sign !== undefined)
      return [{ op: 'look', program: this.#inside(this.#flags), behind: behind === '<', negated: sign === '!' }];
    const group = this.#take(/\((?:\?P?<(\w+)>)?/y);
    if (group !== undefined) {
      const number = this.groups++;
      if (group[1] !== undefined) this.names[group[1]] = number;
      return [{ op: 'save', slot: 2 * number }, ...this.#inside(this.#flags), { op: 'save', slot: 2 * number + 1 }];
    }
    const [, number, name = number] = this.#take(/\\(?:([1-9])|k<(\w+)>)/y) ?? [];
    if (name !== undefined) return [{ op: 'reference', group: name, ignoresCase: this.#flags.includes('i') }];
    const [atom] = this.#take(ATOM) ?? [];
    if (atom === undefined) throw new PatternSyntaxError();
    const holds = (this.#flags.includes('m') ? ASSERTIONS[`m${atom}`] : undefined) ?? ASSERTIONS[atom];
    if (holds !== undefined) return [{ op: 'assert', holds }];
    const isLiteral = atom.length === 1 && atom !== '.' && !this.#flags.includes('i');
    const accepts = isLiteral ? (character: string) => character === atom : this.#characterTest(atom, this.#flags);
    if (accepts === undefined) throw new PatternSyntaxError();
    return [{ op: 'character', accepts }];
  }

  /** Reads to the end of a group. `flags` apply after it. */
  #inside(flags: string): Program {
    const program = deeper(() => this.#choice());
    if (this.#take(/\)/y) === undefined) throw new PatternSyntaxError();
    this.#flags = flags;
    return program;
  }
}

export class Backtracker {
  readonly names: Readonly<Record<string, number>>;
  readonly #groups: number;
  readonly #program: Program;

  /** Throws PatternSyntaxError or LimitError. */
  constructor(pattern: string, flags: string, characterTest: CharacterTest) {
    const compiler = new Compiler(pattern, flags, characterTest);
    this.#program = compiler.program();
    this.names = compiler.names;
    this.#groups = compiler.groups;
  }

  test(text: string): boolean {
    return this.searchIn(text)(0) !== undefined;
  }

  searchIn(text: string): (from: number) => readonly number[] | undefined {
    const search = new Search(text, this.names);
    return (from) => {
      for (let start = from; start <= text.length; start++) {
        search.reset();
        const end = search.run(this.#program, start);
        if (end !== undefined)
          return [start, end, ...Array.from({ length: 2 * this.#groups - 2 }, (_, at) => search.slot(at + 2))];
      }
      return undefined;
    };
  }
}

class Search {
  readonly #text: string;
  readonly #names: Readonly<Record<string, number>>;
  readonly #budget = new Budget(MAX_STEPS, 'steps to match a regular expression');
  readonly #slots = new Map<number, number>();
  /** Earlier values of slots, in the order of their changes. */
  readonly #trail: (readonly [slot: number, value: number])[] = [];

  constructor(text: string, names: Readonly<Record<string, number>>) {
    this.#text = text;
    this.#names = names;
  }

  slot(slot: number): number {
    return this.#slots.get(slot) ?? -1;
  }

  /** Undoes the changes of slots after the first `kept`. */
  reset(kept = 0): void {
    for (const [slot, value] of this.#trail.splice(kept).reverse()) this.#slots.set(slot, value);
  }

  /** Returns the end of the first match at `start`. With `end`, only a match that ends there counts. */
  run(program: Program, start: number, end?: number): number | undefined {
    const before = this.#trail.length;
    const choices = [{ place: 0, at: start, changes: before }];
    for (let choice = choices.pop(); choice !== undefined; choice = choices.pop()) {
      this.reset(choice.changes);
      for (let { place, at } = choice; at >= 0;) {
        this.#budget.spend();
        const instruction = program[place];
        if (instruction === undefined && (end === undefined || at === end)) return at;
        if (instruction === undefined) break;
        if (instruction.op === 'split') {
          choices.push({ place: place + instruction.second, at, changes: this.#trail.length });
          place += instruction.first;
        } else if (instruction.op === 'jump') place += instruction.by;
        else [at, place] = [this.#step(instruction, at), place + 1];
      }
    }
    this.reset(before);
    return undefined;
  }

  /** Returns the next place in the text, or -1. */
  #step(instruction: Exclude<Instruction, { op: 'split' | 'jump' }>, at: number): number {
    const text = this.#text;
    switch (instruction.op) {
      case 'character': {
        const character = text.slice(at, at + ((text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1));
        return character !== '' && instruction.accepts(character) ? at + character.length : -1;
      }
      case 'assert':
        return instruction.holds(text, at) ? at : -1;
      case 'moved':
        return this.slot(instruction.slot) === at ? -1 : at;
      case 'save':
        this.#trail.push([instruction.slot, this.slot(instruction.slot)]);
        this.#slots.set(instruction.slot, at);
        return at;
      case 'reference': {
        const group = this.#names[instruction.group] ?? Number(instruction.group);
        const wanted = text.slice(Math.max(0, this.slot(2 * group)), Math.max(0, this.slot(2 * group + 1)));
        const found = text.slice(at, at + wanted.length);
        this.#budget.spend(wanted.length / 64);
        const isEqual = instruction.ignoresCase ? found.toLowerCase() === wanted.toLowerCase() : found === wanted;
        return isEqual ? at + wanted.length : -1;
      }
      case 'look':
        return this.#looks(instruction, at) === instruction.negated ? -1 : at;
    }
  }

  #looks({ program, behind }: Extract<Instruction, { op: 'look' }>, at: number): boolean {
    if (!behind) return this.run(program, at) !== undefined;
    // Without loops and references, each instruction reads one character at most.
    const isShort = program.every((each) => each.op !== 'moved' && each.op !== 'reference');
    for (let start = at; start >= (isShort ? Math.max(0, at - 2 * program.length) : 0); start--)
      if (this.run(program, start, at) !== undefined) return true;
    return false;
  }
}
