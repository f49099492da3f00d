import { readJson } from '../../../lib/json.ts';
import { LOOK_ALIKES, withPlainCharacters } from '../../../lib/look-alikes.ts';

export interface Instruction {
  readonly name: string;
  /** All words on one line. */
  readonly line: string;
  /** `--from=build` */
  readonly flags: ReadonlyMap<string, string>;
  /** The fields of each `--mount=type=bind,target=/a`. */
  readonly mounts: readonly ReadonlyMap<string, string>[];
  /** The number of its stage. -1: before the first FROM. */
  readonly stage: number;
  readonly text: string;
  /** The words of the JSON form: `["node", "server.js"]`. */
  readonly words: readonly string[] | undefined;
  /** The lines after `<<EOF`. */
  readonly document: string | undefined;
  /** Names the copied character that keeps its words from being JSON. */
  readonly hint: string | undefined;
}

export class DockerfileError extends Error {
  override readonly name = 'DockerfileError';
}

const NAMES = new Set(
  'ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL MAINTAINER ONBUILD RUN SHELL STOPSIGNAL USER VOLUME WORKDIR'.split(
    ' ',
  ),
);

/** Reads a Dockerfile. Throws DockerfileError with BuildKit's text. */
export function parseDockerfile(text: string): readonly Instruction[] {
  const lines = text.replaceAll('\r', '').split('\n');
  const instructions: Instruction[] = [];
  let stage = -1;
  for (let i = 0; i < lines.length; i++) {
    let line = (lines[i] ?? '').trim();
    const number = i + 1;
    if (line === '' || line.startsWith('#')) continue;
    while (line.endsWith('\\') && i + 1 < lines.length) {
      const next = (lines[++i] ?? '').trim();
      if (next !== '' && !next.startsWith('#')) line = `${line.slice(0, -1).trimEnd()} ${next}`;
    }
    const [, word = '', rest = ''] = /^(\S+)\s*([\s\S]*)$/.exec(line) ?? [];
    const name = word.toUpperCase();
    if (!NAMES.has(name))
      throw new DockerfileError(`dockerfile parse error on line ${number}: unknown instruction: ${word}`);
    const flags = new Map<string, string>();
    const mounts: ReadonlyMap<string, string>[] = [];
    if (name === 'FROM') stage++;
    const plain = rest.replace(/^(?:--([\w-]+)(?:=(\S*))?\s+)+/, (all) => {
      for (const [, flag = '', value = ''] of all.matchAll(/--([\w-]+)(?:=(\S*))?/g))
        if (flag === 'mount') mounts.push(new Map(value.split(',').flatMap(pairsOf)));
        else flags.set(flag, value);
      return '';
    });
    const end = /<<-?["']?(\w+)["']?/.exec(plain)?.[1];
    let document: string | undefined;
    if (end !== undefined && (name === 'RUN' || name === 'COPY')) {
      const inside: string[] = [];
      while (++i < lines.length && (lines[i] ?? '').trim() !== end) inside.push(lines[i] ?? '');
      // `RUN cat <<EOF > file` is one command of the shell.
      const isInput = name === 'RUN' && !/^<<\S+$/.test(plain);
      document = `${(isInput ? [plain.replace(/^(<<\S+) (.*)/, '$2 $1'), ...inside, end] : inside).join('\n')}\n`;
    }
    instructions.push({
      name,
      line: `${name} ${rest}`,
      flags,
      mounts,
      stage,
      text: plain,
      words: wordsIn(plain),
      document,
      hint: copiedCharacterHint(name, plain, number),
    });
  }
  if (!instructions.some(({ name }) => name === 'FROM')) throw new DockerfileError('file with no instructions');
  return instructions;
}

/** BuildKit skips the stages that the target does not need, such as one with tests. */
export function neededFor(instructions: readonly Instruction[], target: string | undefined): readonly Instruction[] {
  const names = instructions
    .filter(({ name }) => name === 'FROM')
    .map(({ text }) => /\sAS\s+(\S+)/i.exec(text)?.[1]?.toLowerCase());
  const last = target === undefined ? names.length - 1 : names.indexOf(target.toLowerCase());
  if (last < 0) throw new DockerfileError(`failed to solve: target stage "${target}" could not be found`);
  const needed = new Set([-1, last]);
  for (const { name, text, flags, mounts, stage } of instructions.toReversed()) {
    if (!needed.has(stage)) continue;
    const sources =
      name === 'FROM' ? text.split(/\s/, 1) : [flags, ...mounts].flatMap((fields) => fields.get('from') ?? []);
    // A variable may name any earlier stage.
    for (const source of sources)
      for (let i = 0; i < stage; i++)
        if (/^[\w.-]*\$/.test(source) || [names[i], String(i)].includes(source.toLowerCase())) needed.add(i);
  }
  return instructions.filter(({ stage }) => needed.has(stage));
}

function wordsIn(text: string): readonly string[] | undefined {
  const words = text.startsWith('[') ? readJson(text) : undefined;
  return Array.isArray(words) ? words.map(String) : undefined;
}

function copiedCharacterHint(name: string, text: string, line: number): string | undefined {
  const copied = LOOK_ALIKES.find(({ pattern }) => pattern.test(text));
  if (copied === undefined || wordsIn(text) !== undefined || wordsIn(withPlainCharacters(text)) === undefined)
    return undefined;
  return `Dockerfile, line ${line}: ${copied.name} keeps Docker from reading ${name} as a JSON list. ${copied.fix}`;
}

/** `$NAME`, `${NAME}`, `${NAME:-default}` and `${NAME:+value}` */
export const expand = (text: string, vars: ReadonlyMap<string, string>): string =>
  text.replace(
    /\\\$|\$(?:\{(\w+)(?::([-+])([^}]*))?\}|(\w+))/g,
    (all, name: string | undefined, sign: string | undefined, other: string | undefined, short: string | undefined) => {
      if (all === '\\$') return '$';
      const value = vars.get(name ?? short ?? '') ?? '';
      if (sign === '+') return value === '' ? '' : (other ?? '');
      return value === '' && sign === '-' ? (other ?? '') : value;
    },
  );

/** `KEY=value KEY="two words"`, or the old form `KEY value`. */
export function pairsOf(text: string): readonly (readonly [string, string])[] {
  if (!/^[\w.-]+=/.test(text)) {
    const [, name = '', value = ''] = /^(\S+)\s*([\s\S]*)$/.exec(text) ?? [];
    return [[name, value.replace(/^(["'])(.*)\1$/, '$2')]];
  }
  return [...text.matchAll(/([\w.-]+)=("(?:[^"\\]|\\.)*"|'[^']*'|(?:\\.|[^\s"'])*)/g)].map(
    ([, name = '', value = '']) => [name, value.replace(/^(["'])([\s\S]*)\1$/, '$2').replace(/\\(.)/g, '$1')] as const,
  );
}
