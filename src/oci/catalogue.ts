import type { MinorVersion } from '../api/releases.ts';
import type { Env } from '../sim/env.ts';
import type { CommandTable } from '../unix/task.ts';
import type { ImageFamily } from './image.ts';
import type { CatalogueEntry } from './releases.ts';

/** The images that a container runtime can run. `cluster/` gives it those of `images/`. */
export interface ImageCatalogue {
  /** The images that every node has from the start, by their full names. */
  preloaded(version?: MinorVersion): ReadonlyMap<string, CatalogueEntry>;
  familyOf(env: Pick<Env, 'load'>, host: string, path: string): Promise<ImageFamily | undefined>;
  contentOf(env: Pick<Env, 'load'>, program: string): Promise<ImageContent | undefined>;
}

/** An image's executables and files. */
export interface ImageContent {
  readonly commands: CommandTable;
  readonly files?: Readonly<Record<string, string>>;
  /** The files that are different in one repository, version or distribution. */
  readonly variantFiles?: (origin: string, version: string, distribution?: string) => Readonly<Record<string, string>>;
  /** The user of its server in /etc/passwd: `mysql:999`. */
  readonly account?: string;
  /** Commands that start a stand-in instead of a program. */
  readonly standIns?: readonly string[];
}

export function contentFiles(
  content: ImageContent | undefined,
  origin: string,
  version: string,
  distribution: readonly [name: string, version: string] | undefined,
): Readonly<Record<string, string>> {
  return { ...content?.files, ...content?.variantFiles?.(origin, version, distribution?.[0]) };
}

export const originOf = ({ origin, repository }: Omit<ImageFamily, 'tags'>): string => origin ?? repository;

/** The name in a worker's table of programs: all services of an application share one. */
export const workerProgram = (program: string): string => program.split('/')[0] ?? '';
