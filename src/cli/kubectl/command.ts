import { hasFeature, type Feature } from '../../api/features.ts';
import type { KubernetesRelease } from '../../api/releases.ts';
import type { FlagSpec, ParsedFlags } from './flags.ts';
import type { KubectlIo } from './io.ts';
import type { Server } from './server.ts';

/** A verb of kubectl: one object literal in commands/<verb>.ts, listed in commands/index.ts. */
export interface Command {
  readonly name: string;
  /** The command exists only with this feature, and then replaces an earlier command of the same name. */
  readonly feature?: Feature;
  readonly aliases?: readonly string[];
  readonly group?: CommandGroup;
  readonly short: string;
  /** The text after the command's path in `Usage:`. */
  readonly usage: string;
  readonly examples?: readonly string[];
  readonly flags?: readonly FlagSpec[];
  readonly subcommands?: readonly Command[];
  /** The whole help, if it has another form. */
  readonly help?: string;
  /** Hidden from the list of verbs. */
  readonly hidden?: boolean;
  /** The exit code of failures; default: 1. If it is set, errors in flags look like errors in arguments. */
  readonly failure?: number;
  /** Absent: the command prints its help. */
  run?(context: Context): Promise<void>;
}

export type CommandGroup =
  | 'Basic Commands (Beginner)'
  | 'Basic Commands (Intermediate)'
  | 'Deploy Commands'
  | 'Cluster Management Commands'
  | 'Troubleshooting and Debugging Commands'
  | 'Advanced Commands'
  | 'Settings Commands'
  | 'Other Commands';

export interface Context {
  readonly io: KubectlIo;
  readonly flags: ParsedFlags;
  readonly args: readonly string[];
  /** `kubectl create deployment`. */
  readonly path: string;
  readonly server: Server;
  /** From `-n`, then from the current context, then `default`. */
  readonly namespace: string;
  /** `-n` was given. */
  readonly namespaceGiven: boolean;
  readonly allNamespaces: boolean;
  out(text: string): void;
  err(text: string): void;
}

/** The commands or flags that a release has. */
export function availableIn<T extends Command | FlagSpec>(release: KubernetesRelease, all: readonly T[] = []): T[] {
  const available = all.filter(({ feature }) => feature === undefined || hasFeature(release, feature));
  return [...new Map(available.map((entry) => [entry.name, entry])).values()];
}
