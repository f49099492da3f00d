import { checkItems } from '../../lib/limits.ts';
import { regexpOf, type Regexp } from '../../lib/regexp.ts';
import type { Command, Task } from '../task.ts';
import { eachInput } from './files.ts';
import { linesIn } from './input.ts';
import { parseOptions } from './options.ts';
import { posixSource } from './regexp.ts';
import { virtualFile } from '../virtual-files.ts';

/** One expression for each pattern, because each has its own back-references. Returns the first invalid pattern instead. */
function compile(
  patterns: readonly string[],
  flags: ReadonlySet<string>,
  extended: boolean,
): readonly Regexp[] | string {
  const sources = patterns.map((text) =>
    flags.has('F') ? text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&') : posixSource(text, extended),
  );
  const compiled: Regexp[] = [];
  for (const [index, source] of sources.entries()) {
    const whole = flags.has('x') ? `^(?:${source})$` : flags.has('w') ? `\\b(?:${source})\\b` : source;
    const regexp = regexpOf(whole, flags.has('i') ? 'is' : 's');
    if (regexp === undefined) return patterns[index] ?? '';
    compiled.push(regexp);
  }
  return compiled;
}

/** The parts that `-o` prints. */
function matchesIn(line: string, regexps: readonly Regexp[]): readonly string[] {
  const all = regexps.flatMap((regexp) => [...regexp.matchAll(line)]).sort((a, b) => a.index - b.index);
  let end = 0;
  return all.flatMap(({ 0: found, index }) => {
    if (found === '' || index < end) return [];
    end = index + found.length;
    return [found];
  });
}

/** The files that `-r` reads. It follows no link inside a directory. */
function filesBelow(task: Task, name: string): readonly string[] {
  if (task.fs.kind(task.path(name)) !== 'directory') return [name];
  return task.fs
    .list(task.path(name))
    .map((inner) => `${name.replace(/\/$/, '')}/${inner}`)
    .flatMap((inner) => (task.fs.linkTarget(task.path(inner)) === undefined ? filesBelow(task, inner) : []));
}

export const grep: Command = async (task) => {
  const { flags, values, repeated, operands } = parseOptions(task.argv.slice(1), 'ivcqEFPnolsxwhHr', 'emABC');
  const patterns = repeated.get('e') ?? operands.slice(0, 1);
  if (patterns.length === 0) {
    await task.printError(
      'Usage: grep [-HhnlLoqvsrRiwFE] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... | -f FILE... } [FILE]...\n',
    );
    return 2;
  }
  const named = values.has('e') ? operands : operands.slice(1);
  const descends = flags.has('r') || flags.has('R');
  const files = descends ? (named.length === 0 ? ['.'] : named).flatMap((name) => filesBelow(task, name)) : named;
  if (descends && files.length === 0) return 1;
  const showsNames = flags.has('H') || (!flags.has('h') && (files.length > 1 || files[0] !== named[0]));
  const regexps = compile(
    patterns.flatMap((text) => text.split('\n')),
    flags,
    flags.has('E') || flags.has('P') || task.name === 'egrep',
  );
  if (typeof regexps === 'string') {
    await task.printError(`${task.name}: bad regex '${regexps}': Invalid regexp\n`);
    return 2;
  }
  let matched = 0;
  /** The number of matches that `-m` still allows in this file. */
  let left = 0;
  const around = (letter: string): number => Number(values.get(letter) ?? values.get('C') ?? 0);
  const [before, after] = [around('B'), around('A')];
  /** Lines that may be printed before the next match, and the number of lines still due after the last match. */
  let held: { readonly line: string; readonly number: number }[] = [];
  let following = 0;
  let last: number | undefined;
  const show = async (text: string, number: number, name: string, mark: string): Promise<void> => {
    const apart = before + after > 0 && last !== undefined && (number > last + 1 || number < last);
    last = number;
    const place = `${showsNames ? `${name}${mark}` : ''}${flags.has('n') ? `${number}${mark}` : ''}`;
    await task.print(`${apart ? '--\n' : ''}${place}${text}\n`);
  };
  const check = async (line: string, number: number, name: string): Promise<void> => {
    if (number === 1) [held, following] = [[], 0];
    await task.pace(regexps.length * (1 + line.length / 32));
    if (left === 0 || regexps.some((regexp) => regexp.test(line)) === flags.has('v')) {
      if (following-- > 0) return show(line, number, name, '-');
      if (before > 0 && held.push({ line, number }) > before) held.shift();
      checkItems(held.length);
      return;
    }
    matched++;
    left--;
    if (flags.has('q') || flags.has('c') || flags.has('l')) return;
    if (flags.has('o')) {
      for (const found of matchesIn(line, regexps)) await show(found, number, name, ':');
      return;
    }
    for (const each of held) await show(each.line, each.number, name, '-');
    await show(line, number, name, ':');
    [held, following] = [[], after];
  };
  let unread = 0;
  const code = await eachInput(task, files, async (name) => {
    if (
      flags.has('s') &&
      name !== '-' &&
      task.fs.kind(task.path(name)) !== 'file' &&
      virtualFile(task, task.path(name)) === undefined
    ) {
      unread++;
      return;
    }
    let number = 0;
    const earlier = matched;
    left = Number(values.get('m') ?? Infinity);
    for await (const line of linesIn(task, name)) {
      await check(line.endsWith('\n') ? line.slice(0, -1) : line, ++number, name);
      if ((flags.has('q') && matched > 0) || (left === 0 && following <= 0)) break;
    }
    if (flags.has('l') && matched > earlier) await task.print(`${name === '-' ? '(standard input)' : name}\n`);
    if (flags.has('c')) await task.print(`${showsNames ? `${name}:` : ''}${matched - earlier}\n`);
  });
  return code + unread > 0 ? 2 : matched > 0 ? 0 : 1;
};
