import { REAL_OPTIONS } from './real-options.ts';
import { REAL_SUBCOMMANDS } from './real-subcommands.ts';
import { TOOLS } from './tools.ts';
import type { Usage } from './usage.ts';
import { SAME_AS, UTILITIES } from './utilities.ts';

export interface RealOption {
  /** `=` for each value, or `?` for an optional value. */
  readonly takes: string;
  readonly treatment: 'read' | 'skip' | 'warn' | 'refuse';
  /** The names under which the command reads it. */
  readonly readAs: readonly string[];
}

/** A program or one of its subcommands. */
export interface Scope {
  /** `kubeadm token` */
  readonly path: string;
  readonly usage: Usage;
  readonly options: ReadonlyMap<string, RealOption>;
  /** Leads from each name to the main one. */
  readonly subcommands: ReadonlyMap<string, string>;
  readonly simulated: readonly string[];
}

/** A user who gives one of these expects that the command changes nothing. */
const NEVER_IGNORED = 'dry-run help version';

const USAGES = new Map(Object.entries({ ...UTILITIES, ...TOOLS }));
const scopes = new Map<string, Scope>();

export const wordsIn = (list = ''): readonly string[] => list.match(/\S+/g) ?? [];

/** For commands with a grammar of their own. */
export const isRealOption = (program: string, name: string): boolean => scopeOf(program).options.has(name);

/** Undefined: the tables do not have this program. */
export function programScope(program: string): Scope | undefined {
  const name = SAME_AS[program] ?? program;
  return USAGES.has(name) ? scopeOf(name) : undefined;
}

export function scopeOf(path: string, parent?: Scope): Scope {
  const known = scopes.get(path);
  if (known !== undefined) return known;
  const own = USAGES.get(path);
  const usage = { ...parent?.usage, ...own };
  const options = new Map(parent?.options);
  for (const word of wordsIn(REAL_OPTIONS[path])) {
    const [, list = '', takes = ''] = /^([^=?]+)(.*)$/.exec(word) ?? [];
    const names = list.split(',');
    const option = optionOf(names, takes, usage);
    for (const name of names) options.set(name, option);
  }
  const subcommands = new Map(
    wordsIn(REAL_SUBCOMMANDS[path]).flatMap((word) =>
      word.split(',').map((name, _, [main = '']) => [name, main] as const),
    ),
  );
  const scope = { path, usage, options, subcommands, simulated: wordsIn(own?.subcommands) };
  scopes.set(path, scope);
  return scope;
}

function optionOf(names: readonly string[], takes: string, { reads, skips, warns, refuses }: Usage): RealOption {
  const isIn = (list: string | undefined): boolean => wordsIn(list).some((name) => names.includes(name));
  const isIgnored = warns === '*' ? !isIn(refuses) && !isIn(NEVER_IGNORED) : isIn(warns);
  const treatment = isIn(reads) ? 'read' : isIn(skips) ? 'skip' : isIgnored ? 'warn' : 'refuse';
  return { takes, treatment, readAs: wordsIn(reads).filter((name) => names.includes(name)) };
}
