/** A subcommand of `kubarium`. */
export interface Command {
  readonly name: string;
  /** The words after the name. */
  readonly usage: string;
  readonly summary: string;
  /** Each flag and its effect, for the command's own --help. */
  readonly flags?: readonly (readonly [string, string])[];
  /** The command reads the built page in `dist/`. */
  readonly needsPage?: boolean;
  /** The exit code after an error. Default: 1. */
  readonly errorCode?: number;
  /** Throws an error with a message for the user. `root`: the package's folder, which commands only read. */
  run(words: readonly string[], root: string): Promise<void>;
}

const MAX_PORT = 65_535;

export function parsePort(text: string): number {
  if (/^\d*$/.test(text) && Number(text) <= MAX_PORT) return Number(text);
  throw new Error(`the port must be a whole number up to ${MAX_PORT}: got ${text}`);
}
