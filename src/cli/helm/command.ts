import type { KubernetesRelease } from '../../api/releases.ts';
import type { Task } from '../../unix/task.ts';
import type { Context as KubectlContext } from '../kubectl/command.ts';
import type { FlagSpec, ParsedFlags } from '../kubectl/flags.ts';
import type { FileReader } from './chart/chart.ts';
import type { Downloads } from './repository/downloads.ts';

/** A subcommand of helm: one object literal in commands/<name>.ts, listed in commands/index.ts. */
export interface Command {
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly short: string;
  /** The arguments in the usage line, such as `[NAME] [CHART]`. */
  readonly usage?: string;
  /** The minimum and maximum number of arguments. By default, any number is accepted. */
  readonly arity?: readonly [min: number, max: number];
  readonly flags?: readonly FlagSpec[];
  /** Flags of the real command that fail with "Kubarium does not simulate …". */
  readonly unsupportedFlags?: readonly string[];
  readonly subcommands?: readonly Command[];
  /** Throws HelmError. A command with neither `run` nor `subcommands` says that it isn't simulated. */
  run?(context: Context): Promise<void> | void;
}

export interface Context {
  readonly task: Task;
  /** The Kubernetes release that this Helm was built for. */
  readonly client: KubernetesRelease;
  readonly flags: ParsedFlags;
  readonly args: readonly string[];
  /** The laptop's disk. */
  readonly reader: FileReader;
  readonly downloads: Downloads;
  /** From `-n`, then $HELM_NAMESPACE, then the current context. */
  readonly namespace: string;
  /** Connects on the first call, so that local commands work without a cluster. */
  kube(): KubectlContext;
  out(text: string): void;
  err(text: string): void;
}
