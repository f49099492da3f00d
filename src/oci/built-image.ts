import type { CatalogueEntry } from './releases.ts';
import { manifestOf, parseReference } from './image.ts';

/** An image that somebody has built from a Dockerfile: the program of its base image with other files and settings. */
export interface BuiltImage {
  /** `docker.io/ann/web:1.0` */
  readonly image: string;
  readonly family: Omit<CatalogueEntry['family'], 'repository'>;
  readonly release: CatalogueEntry['release'];
}

export function builtEntry({ image, family, release }: BuiltImage): CatalogueEntry {
  const { host = '', path = '' } = parseReference(image) ?? {};
  const named = { ...family, repository: `${host}/${path}` };
  return { family: named, release, manifest: manifestOf({ ...named, tags: { versions: '', variants: [] } }, release) };
}
