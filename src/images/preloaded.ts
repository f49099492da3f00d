import { RELEASES, type MinorVersion } from '../api/releases.ts';
import { findRelease, type CatalogueEntry } from '../oci/releases.ts';
import { controlPlane } from './kubernetes/control-plane.ts';
import { pause } from './kubernetes/pause.ts';

const byVersion = new Map<MinorVersion | undefined, ReadonlyMap<string, CatalogueEntry>>();

/**
 * The images that a node of this version, or of any version, has from the start, by their full names. Nodes load the rest of the catalogue
 * at their first pull.
 */
export function preloaded(version?: MinorVersion): ReadonlyMap<string, CatalogueEntry> {
  const known = byVersion.get(version);
  if (known !== undefined) return known;
  const releases = version === undefined ? Object.values(RELEASES) : [RELEASES[version]];
  const entries = new Map<string, CatalogueEntry>();
  for (const family of [...controlPlane, pause])
    for (const tag of releases.flatMap((release) => family.preloaded?.(release) ?? [])) {
      const entry = findRelease(family, { tag });
      if (entry !== undefined) entries.set(`${family.repository}:${tag}`, entry);
    }
  byVersion.set(version, entries);
  return entries;
}
