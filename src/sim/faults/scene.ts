import type { Directory } from '../directory.ts';
import type { PodPart } from '../isolation.ts';

/** The facts that decide whether a fault is possible. The kernel's world has them, and so has the page's record of it. */
export interface Scene {
  readonly hosts: ReadonlyMap<string, SceneHost>;
  readonly directory: Directory;
}

export interface SceneHost<P extends SceneProcess = SceneProcess> {
  readonly name: string;
  readonly on: boolean;
  readonly paused: boolean;
  readonly zone?: string | undefined;
  /** Living processes by name. */
  readonly processes: ReadonlyMap<string, P>;
  /** The shims and pause processes by name. They can only be killed. */
  readonly passive?: ReadonlyMap<string, SceneProcess>;
  /** Only the kernel sees disks. */
  readonly disk?: { readonly current: ReadonlyMap<string, string> };
}

export interface SceneProcess {
  readonly id: string;
  readonly name: string;
  readonly program: string;
  /** For a container: the UID of its Pod. */
  readonly pod?: string | undefined;
  readonly partOf?: PodPart | undefined;
  readonly paused: boolean;
}
