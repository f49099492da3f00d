import { createHash } from 'node:crypto';
import type { GoldenReply } from '../../api/golden-scores.testing.ts';
import type { ServedKinds } from '../../api/golden-kinds.testing.ts';
import { normalise } from './golden-normal.testing.ts';
import type { GoldenResult } from './golden-runner.testing.ts';

/** Recorded kubectl sessions of a real cluster. */
export const STORIES = ['01-discovery', '02-pods', '05-errors', '06-nodes', '08-generators'] as const;

export type RecordedCommand = { readonly argv: readonly string[]; readonly stdin?: string } & GoldenResult;
/** A step of a recorded session. `setup` ran between the commands. */
export type GoldenStep = { readonly setup: string } | RecordedCommand;

export function parseSteps(text: string): GoldenStep[] {
  return text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => {
      const { stdin, sleep, ...step } = JSON.parse(line) as Omit<RecordedCommand, 'stdin'> & {
        readonly stdin?: string | null;
        readonly sleep?: number;
      };
      if (sleep !== undefined) return { setup: `sleep ${sleep}` };
      return typeof stdin === 'string' ? { ...step, stdin } : step;
    });
}

type SetupPart = { readonly seconds: number } | { readonly argv: readonly string[]; readonly stdin?: string };

/** Splits a setup line such as `sleep 1; kubectl config … >/dev/null`. */
export function setupParts(line: string): readonly SetupPart[] {
  const [, values, format = '', command = ''] = LOOP.exec(line) ?? [];
  if (values !== undefined) {
    const text = format.replaceAll('\\n', '\n');
    return [
      {
        argv: command.split(' '),
        stdin: values
          .split(' ')
          .map((each) => text.replaceAll('%s', each))
          .join(''),
      },
    ];
  }
  const parts = line.split(';').map((each) => each.replace(/>\/dev\/null$/, '').trim());
  return parts
    .filter((part) => /^(sleep \d+$|kubectl )/.test(part))
    .map((part) => (part.startsWith('sleep') ? { seconds: Number(part.slice(6)) } : { argv: part.split(' ') }));
}

/** Prints a manifest several times for one command. */
const LOOP = /^for i in ([\w ]+); do printf '(.*)'(?: \$i)+; done \| (kubectl .*)$/;

export interface Scored extends GoldenReply {
  readonly command: string;
  readonly expected: string;
  readonly actual: string;
}

const whole = ({ stdout, stderr, exit }: GoldenResult): string =>
  normalise(`${stdout}\n--stderr--\n${stderr}\n--exit ${exit}--`);

export function score(step: RecordedCommand, actual: GoldenResult, kinds: ServedKinds): Scored {
  const { argv, stdin } = step;
  const compare = (project: (text: string) => string): [string, string] => {
    const of = (result: GoldenResult): string =>
      inAnyOrder(argv, whole({ ...result, stdout: project(result.stdout), stderr: project(result.stderr) }));
    return [of(step), of(actual)];
  };
  const [allExpected, allActual] = compare((text) => withoutSentences(argv, text));
  const [expected, got] = compare((text) => kinds.ofServed(argv, withoutSentences(argv, text)));
  return {
    command: argv.join(' '),
    exact: allExpected === allActual,
    exactOnBuilt: expected === got,
    missing: kinds.missingIn(argv, stdin),
    expected,
    actual: got,
  };
}

/** A drain ends pods at the same time, so their order varies. */
function inAnyOrder(argv: readonly string[], text: string): string {
  return argv[1] === 'drain' ? text.split('\n').sort().join('\n') : text;
}

/** The recordings contain no sentences of upstream's documentation. They have the facts of a help text, and the hash of an explanation. */
export function withoutSentences(argv: readonly string[], text: string): string {
  if (argv[1] !== 'explain' || !/^KIND: /m.test(text)) return factsOfHelp(argv, text);
  return `sha256:${createHash('sha256').update(normalise(text)).digest('hex')}`;
}

const HELP = /^(help|options)$/;

/** The facts of a help text: usage, commands, flags and defaults. Its sentences are not compared. */
function factsOfHelp(argv: readonly string[], text: string): string {
  const asked = argv.includes('--help') || HELP.test(argv[1] ?? '') || /^Usage:$/m.test(text);
  if (!asked) return text;
  let section = '';
  const facts = text.split('\n').flatMap((line) => {
    const title = /^(\w[^:]*):$/.exec(line)?.[1];
    if (title !== undefined) section = title;
    if (title !== undefined && section !== 'Examples') return [line];
    if (/^ {4}(?:-\w, )?--[\w-]+=.*:$/.test(line)) return [line];
    if (section === 'Usage' || /^Use "kubectl .*(?:<command>|options)/.test(line)) return [line];
    const command = /^ {2}([a-z][\w-]*) {2,}\S/.exec(line)?.[1];
    return /Commands/.test(section) && command !== undefined ? [command] : [];
  });
  return facts.filter((line) => line !== '').join('\n');
}

/** Differing answers beside the recorded ones. */
export function missesOf(scored: readonly Scored[]): readonly string[] {
  return scored
    .filter((each) => !each.exactOnBuilt)
    .map(
      ({ command, missing, expected, actual }) =>
        `$ ${command}${missing === undefined ? '' : ` [no ${missing}]`}\n--- expected\n${expected}\n--- actual\n${actual}`,
    );
}
