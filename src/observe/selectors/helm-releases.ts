import type { World } from '../model/world.ts';
import { objectOf, PREFIX, type Stored } from '../store/stored.ts';
import { storedUnder } from './stored-under.ts';

export interface Release {
  readonly name: string;
  /** The key of the Secret or ConfigMap that holds this revision. */
  readonly key: string;
  readonly revision: number;
  /** Undefined if the Secret is encrypted at rest. */
  readonly status: string | undefined;
}

/**
 * The latest revision of the Helm release that manages an object. Labels are no evidence, because `helm template` prints them too.
 * Only an installation adds these annotations and stores a revision.
 */
export function releaseOf(world: World, stored: Stored | undefined): Release | undefined {
  const { annotations } = objectOf(stored).metadata ?? {};
  const name = annotations?.['meta.helm.sh/release-name'];
  const namespace = annotations?.['meta.helm.sh/release-namespace'];
  return name === undefined || namespace === undefined ? undefined : latestRevision(world, namespace, name);
}

/** The release whose latest revision is stored in this object and has failed. */
export function failedReleaseIn(world: World, stored: Stored): Release | undefined {
  const { namespace = '', labels } = objectOf(stored).metadata ?? {};
  if (labels?.['status'] !== 'failed') return undefined;
  const latest = latestRevision(world, namespace, labels['name'] ?? '');
  return latest?.key === stored.key ? latest : undefined;
}

function latestRevision(world: World, namespace: string, name: string): Release | undefined {
  let latest: Release | undefined;
  for (const driver of [PREFIX.secrets, PREFIX.configmaps]) {
    const prefix = `${driver}${namespace}/sh.helm.release.v1.${name}.v`;
    for (const record of storedUnder(world, driver)) {
      const revision = record.key.startsWith(prefix) ? Number(record.key.slice(prefix.length)) : 0;
      if (revision > (latest?.revision ?? 0))
        latest = { name, key: record.key, revision, status: objectOf(record).metadata?.labels?.['status'] };
    }
  }
  return latest;
}

/** Such as `shop · revision 3 · failed`. The usual status, `deployed`, is left out. */
export function releaseText({ name, revision, status = 'deployed' }: Release): string {
  return `${name} · revision ${revision}${status === 'deployed' ? '' : ` · ${status}`}`;
}
