import { findRelease, type CatalogueEntry } from '../oci/releases.ts';
import { controlPlane } from './kubernetes/control-plane.ts';
import { pause } from './kubernetes/pause.ts';

let entries: ReadonlyMap<string, CatalogueEntry> | undefined;

/** The images that every node has from the start, by their full names. Nodes load the rest of the catalogue at their first pull. */
export function preloaded(): ReadonlyMap<string, CatalogueEntry> {
  return (entries ??= new Map(
    [...controlPlane, pause].flatMap((family) =>
      (family.preloaded ?? []).flatMap((tag) => {
        const entry = findRelease(family, { tag });
        return entry === undefined ? [] : [[`${family.repository}:${tag}`, entry] as const];
      }),
    ),
  ));
}
