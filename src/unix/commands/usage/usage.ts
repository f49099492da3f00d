/** The part of a real program or subcommand that Kubarium has. Blanks separate the names of a list. */
export interface Usage {
  /** The simulated subcommands. */
  readonly subcommands?: string;
  /** The simulated options. The command gets each option under the name that stands here. */
  readonly reads?: string;
  /** Options that make no difference in the simulation. The command does not get them. */
  readonly skips?: string;
  /** The command runs without these options, after a warning. `*` means all but those of `refuses`. Any other real option ends it. */
  readonly warns?: string;
  readonly refuses?: string;
  /** The options end after this number of operands, because another command line follows. */
  readonly ownOperands?: number;
  /**
   * `getopt` is the default, and accepts the start of a long name. `exact` does not. `go` also accepts `-o=json`. With `words`, long names
   * have one dash.
   */
  readonly syntax?: 'getopt' | 'exact' | 'go' | 'words';
  /** The command gets `-ab` as `-a -b`. */
  readonly splits?: boolean;
  /** The real program's error for an option that does not exist. Undefined leaves the option to the command. Default: getopt's error. */
  readonly mistake?: (option: string, subcommand: string) => string | undefined;
  /** The exit code of this error. Default: 1. */
  readonly code?: number;
}

export type Usages = Readonly<Record<string, Usage>>;
