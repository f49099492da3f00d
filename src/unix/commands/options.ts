/** Reads single-letter options before the operands, as getopt does. Some have a value. */
export interface Options {
  readonly flags: ReadonlySet<string>;
  /** The last value of each option. */
  readonly values: ReadonlyMap<string, string>;
  /** All values of each option. */
  readonly repeated: ReadonlyMap<string, readonly string[]>;
  readonly operands: readonly string[];
  /** The first unknown option. */
  readonly unknown?: string;
}

export function parseOptions(args: readonly string[], known: string, withValue = '', endsAtOperand = false): Options {
  const flags = new Set<string>();
  const repeated = new Map<string, string[]>();
  const operands: string[] = [];
  let unknown: string | undefined;
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] ?? '';
    if (arg === '--') {
      operands.push(...args.slice(i + 1));
      break;
    }
    if (endsAtOperand && !/^-./.test(arg)) {
      operands.push(...args.slice(i));
      break;
    }
    if (!/^-./.test(arg) || arg.startsWith('--')) {
      operands.push(arg);
      continue;
    }
    for (let j = 1; j < arg.length; j++) {
      const letter = arg[j] ?? '';
      if (withValue.includes(letter)) {
        const value = j + 1 < arg.length ? arg.slice(j + 1) : (args[++i] ?? '');
        repeated.set(letter, [...(repeated.get(letter) ?? []), value]);
        break;
      }
      if (!known.includes(letter)) unknown ??= letter;
      flags.add(letter);
    }
  }
  const values = new Map([...repeated].map(([letter, all]) => [letter, all.at(-1) ?? '']));
  return { flags, values, repeated, operands, ...(unknown === undefined ? {} : { unknown }) };
}

/** Replaces long options by their letters, so that `parseOptions` reads them. */
export function withLetters(args: readonly string[], letters: Readonly<Record<string, string>>): readonly string[] {
  return args.flatMap((arg) => {
    const [, name = '', value] = /^--([^=]+)(?:=([\s\S]*))?$/.exec(arg) ?? [];
    const letter = Object.hasOwn(letters, name) ? letters[name] : undefined;
    if (letter === undefined) return [arg];
    return value === undefined ? [`-${letter}`] : [`-${letter}`, value];
  });
}
