// The argument parser for Kubarium's own commands and npm scripts. It runs only in Node.
import { parseArgs } from 'node:util';

/** The command line is wrong, so the user needs the command's usage. */
export class UsageError extends Error {}

export interface Syntax {
  /** Names of flags with a value: `--port 80` or `--port=80`. */
  readonly flags?: readonly string[];
  /** One-letter forms, by the name of their flag. */
  readonly shorts?: Readonly<Record<string, string>>;
  /** Names of flags without a value. Their value is `true`. */
  readonly switches?: readonly string[];
  /** Names of the required words without a flag. */
  readonly operands: readonly string[];
  /** More words of the last kind may follow. */
  readonly takesMore?: boolean;
  /** `-` is an operand. */
  readonly takesStdin?: boolean;
}

export interface Words {
  readonly flags: ReadonlyMap<string, string>;
  /** Every value of each flag, in order. */
  readonly lists: ReadonlyMap<string, readonly string[]>;
  readonly operands: readonly string[];
}

/** Strict mode is off, because it rejects values that start with a dash and its messages vary between Node versions. */
export function tokenize(
  words: readonly string[],
  flagsWithValues: readonly string[] = [],
  shorts: Syntax['shorts'] = {},
) {
  const options = Object.fromEntries(
    flagsWithValues.map((name) => [name, { type: 'string' as const, ...(shorts[name] && { short: shorts[name] }) }]),
  );
  return parseArgs({ args: [...words], options, strict: false, tokens: true }).tokens;
}

/** Throws UsageError. If a flag is repeated, its last value wins. */
export function parseWords(words: readonly string[], syntax: Syntax): Words {
  const flags = new Map<string, string>();
  const lists = new Map<string, string[]>();
  const operands: string[] = [];
  const acceptsOperand = (word: string): boolean => {
    if (word === '-' && syntax.takesStdin !== true) return false;
    return syntax.takesMore === true || operands.length < syntax.operands.length;
  };
  for (const token of tokenize(words, syntax.flags, syntax.shorts)) {
    if (token.kind === 'positional' && acceptsOperand(token.value)) {
      operands.push(token.value);
    } else if (token.kind === 'option' && syntax.switches?.includes(token.name)) {
      if (token.value !== undefined) throw new UsageError(`--${token.name} takes no value`);
      flags.set(token.name, 'true');
    } else if (token.kind === 'option' && syntax.flags?.includes(token.name)) {
      if (!token.value) throw new UsageError(`--${token.name} needs a value`);
      flags.set(token.name, token.value);
      lists.set(token.name, [...(lists.get(token.name) ?? []), token.value]);
    } else {
      throw new UsageError(`unknown argument ${words[token.index]}`);
    }
  }
  const missing = syntax.operands.find((_, i) => (operands[i] ?? '') === '');
  if (missing !== undefined) throw new UsageError(`${missing} is missing`);
  return { flags, lists, operands };
}
