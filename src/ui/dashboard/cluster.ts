import type { MinorVersion } from '../../api/releases.ts';
import type { Micros } from '../../sim/env.ts';
import type { RawClient } from '../session/raw-client.ts';

/** The cluster that a dashboard shows: the one in the page, or a real one. */
export interface Cluster {
  readonly client: RawClient;
  /** `https://10.0.0.10:6443`, for messages. */
  readonly server: string;
  /** The version of the dashboard's kubectl. Default: the latest. */
  readonly version?: MinorVersion;
  now(): Micros;
  /** Opens a text in an editor. Resolves to undefined if the user closes it without saving. */
  edit(path: string, text: string): Promise<string | undefined>;
  /** The laptop's files and the editor's unsaved texts. Without them, a new manifest goes through `edit`. */
  readonly drafts?: { has(path: string): boolean; open(path: string, text: string): void };
  /** Types a command into a terminal. Without a terminal, the user copies the command. */
  readonly type?: ((command: string) => void) | undefined;
  /** Selects an object on the map. */
  readonly select?: ((uid: string) => void) | undefined;
  /** Runs the action of a letter, unless the letter begins a command for the terminal. */
  readonly unlessTyping?: (action: () => void) => void;
}

/** How the dashboard names an object: `deployments.apps`, `default`, `web`. */
export interface Reference {
  readonly type: string;
  readonly namespace: string;
  readonly name: string;
}

/** The arguments that name objects of one namespace in a kubectl command. */
export function argumentsOf(...objects: readonly Reference[]): string[] {
  const namespace = objects[0]?.namespace ?? '';
  return [...objects.map(({ type, name }) => `${type}/${name}`), ...(namespace === '' ? [] : ['-n', namespace])];
}
