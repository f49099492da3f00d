// What a terminal tells the one that the user is sitting at, besides its output.

/** The stream channel for these messages and their answers, in ssh, exec and attach alike. */
export const CONTROL_CHANNEL = 5;

export const CTRL_C = '\u0003';
export const CTRL_D = '\u0004';

/** Where a shell is waiting. Tab completes from this, so that it works while the run is paused. */
export interface ShellPlace {
  /** The machine. */
  readonly host: string;
  readonly cwd: string;
  readonly home: string;
  /** Absent for the laptop's own shell. */
  readonly commands?: readonly string[];
  /** A container's files, which the machine's disk doesn't show. */
  readonly files?: readonly string[];
  /** The programs whose names an alias or a function has taken, if there are any. Only the laptop's own shell tells. */
  readonly redefined?: readonly string[];
  /** $KUBECONFIG of the laptop's own shell, if it is exported. */
  readonly kubeconfig?: string;
}

export interface Prompt {
  readonly kind: 'prompt';
  readonly text: string;
  readonly place: ShellPlace;
  /** The shell was started from another one: with ssh, kubectl exec or sudo -i, for example. */
  readonly nested?: true;
  /** The command so far is incomplete. */
  readonly continues?: true;
  /** A command is running in the background. */
  readonly hasJobs?: true;
}

/** Something that only the page can do, such as opening an editor. Terminals pass it on unread. */
export interface PageRequest {
  readonly kind: string;
}

export type TerminalEvent =
  /** This end handles Ctrl-C and Ctrl-D itself. */
  | { readonly kind: 'ready' }
  /** A program is waiting for the next line. */
  | { readonly kind: 'read' }
  | Prompt
  | { readonly kind: 'end'; readonly line: string; readonly status: number; readonly nested?: true }
  | { readonly kind: 'ask'; readonly id: number; readonly request: PageRequest };
