// What the drills of manifests and of snapshots share on the command line.
import type { TextOptions } from '../../drill/report/terminal.ts';
import { UsageError, type Words } from '../../lib/node-arguments.ts';
import { usesColour } from '../output.ts';

export const EXIT_CODES = { passed: 0, failed: 1, 'not-judged': 2 };
const MAX_COLUMNS = 100;

const HELM_FLAGS = ['values', 'set', 'set-string', 'set-json', 'release', 'namespace'];
export const MANIFEST_FLAGS = ['fix', 'write', 'kubernetes-version', ...HELM_FLAGS];

export const SYNTAX = {
  flags: ['snapshot', 'only', 'seed', 'kubernetes-version', 'jobs', 'junit', 'sarif', 'report', 'save', ...HELM_FLAGS],
  shorts: { values: 'f', namespace: 'n' },
  switches: ['json', 'verbose', 'strict', 'fix', 'write'],
  operands: ['PATH'],
  takesMore: true,
  takesStdin: true,
};

/** `failures`: the names that `--only` accepts. */
export function parseRunFlags<Name extends string>(flags: Words['flags'], failures: readonly Name[]) {
  const parseFailure = (word: string): Name => {
    const name = failures.find((one) => one === word.trim());
    if (name === undefined) throw new UsageError(`unknown failure "${word}": --only takes ${failures.join(', ')}`);
    return name;
  };
  const only = flags.get('only')?.split(',').map(parseFailure) ?? failures;
  const seed = flags.get('seed') ?? '1';
  const jobs = flags.get('jobs');
  if (!/^\d{1,15}$/.test(seed)) throw new UsageError(`the seed must be a whole number: got ${seed}`);
  if (jobs !== undefined && !/^[1-9]\d*$/.test(jobs))
    throw new UsageError(`--jobs must be a whole number of at least 1: got ${jobs}`);
  return { only, seed: Number(seed), jobs: jobs === undefined ? undefined : Number(jobs) };
}

export function textOptionsOf(flags: Words['flags']): TextOptions {
  return {
    columns: Math.min(process.stdout.columns || MAX_COLUMNS, MAX_COLUMNS),
    colour: usesColour(),
    isTerminal: process.stdout.isTTY === true,
    verbose: flags.has('verbose'),
    strict: flags.has('strict'),
  };
}
