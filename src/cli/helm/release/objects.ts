// Applies and deletes the objects of a manifest. Models Helm's pkg/kube.
import { hasFeature } from '../../../api/features.ts';
import { Discovery, groupVersionKind, noKindMatch, pathTo } from '../../kubectl/discovery.ts';
import { aggregateText, hasReason } from '../../kubectl/errors.ts';
import { objectsOf, parseManifest } from '../../kubectl/manifest.ts';
import { annotationsOf, nameOf, namespaceOf, str, stringMap, withValue } from '../../kubectl/object.ts';
import type { CallOptions, Obj } from '../../kubectl/server.ts';
import type { OneObject } from '../../kubectl/wait-for.ts';
import { goQuote } from '../../text/go-quote.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { failWith, messageOf } from '../failure.ts';
import { ignoreNotFound, request } from './client.ts';
import type { Release } from './release.ts';

export interface Target extends OneObject {
  readonly object: Obj;
}

function pathOf({ resource, namespace, name }: Target): string {
  // Without a name, a request would address the whole collection.
  if (name === '') throw new HelmError('resource name may not be empty');
  return pathTo(resource, encodeURIComponent(namespace), name);
}

export async function buildTargets(context: Context, manifest = ''): Promise<Target[]> {
  const discovery = new Discovery(context.kube().server);
  const targets: Target[] = [];
  const errors: string[] = [];
  for (const object of parseObjects(manifest)) {
    const [apiVersion, kind, name] = [str(object, 'apiVersion'), str(object, 'kind'), nameOf(object)];
    const resource = await discovery.findKind(apiVersion, kind);
    if (resource === undefined) {
      errors.push(noKindMatch(name, namespaceOf(object), '', apiVersion, kind).message);
      continue;
    }
    const namespace = resource.namespaced ? namespaceOf(object) || context.namespace : '';
    targets.push({
      resource,
      namespace,
      name,
      object: withValue(object, ['metadata', 'namespace'], namespace || undefined),
    });
  }
  if (errors.length > 0) throw new HelmError(aggregateText(errors));
  return targets;
}

function parseObjects(manifest: string): Obj[] {
  try {
    return parseManifest('', manifest).flatMap(objectsOf);
  } catch (error) {
    // kubectl's advice names a flag that Helm doesn't have.
    throw new HelmError(messageOf(error).replace(/; if you choose to ignore.*/, ''));
  }
}

/** The release's objects, marked as belonging to it. */
export async function releaseTargets(
  context: Context,
  release: Release,
  role: 'release' | 'new release' | 'current release',
): Promise<Target[]> {
  const targets = await buildTargets(context, release.manifest).catch(
    failWith(`unable to build kubernetes objects from ${role} manifest`),
  );
  return targets.map((target) => {
    let { object } = target;
    for (const [type, key, value] of ownership(release))
      object = withValue(object, ['metadata', `${type}s`, key], value);
    return { ...target, object };
  });
}

const ownership = ({ name, namespace }: Release) =>
  [
    ['label', 'app.kubernetes.io/managed-by', 'Helm'],
    ['annotation', 'meta.helm.sh/release-name', name],
    ['annotation', 'meta.helm.sh/release-namespace', namespace],
  ] as const;

/** Returns the targets that already exist. Fails if one belongs to someone else, unless `--take-ownership` is set. */
export async function adopt(context: Context, release: Release, targets: readonly Target[]): Promise<Target[]> {
  const adopted: Target[] = [];
  for (const target of targets) {
    const subject = `${target.resource.kind} ${goQuote(target.name)} in namespace ${goQuote(target.namespace)}`;
    const live = await readLive(context, target).catch(
      failWith(`could not get information about the resource ${subject}`),
    );
    if (live === undefined) continue;
    const problems = ownership(release).flatMap(([type, key, value]) => {
      const actual = stringMap(live, 'metadata', `${type}s`)[key];
      if (actual === value) return [];
      return actual === undefined
        ? `${type} validation error: missing key "${key}": must be set to "${value}"`
        : `${type} validation error: key "${key}" must equal "${value}": current value is ${goQuote(actual)}`;
    });
    if (problems.length > 0 && !context.flags.bool('take-ownership'))
      throw new HelmError(
        `${subject} exists and cannot be imported into the current release: invalid ownership metadata; ${problems.join('; ')}`,
      );
    adopted.push(target);
  }
  return adopted;
}

/** Compares without the API version, since an object is the same under each version of its group. */
export function difference(targets: readonly Target[], others: readonly Target[]): Target[] {
  const key = ({ resource, namespace, name }: Target): string =>
    `${resource.group}/${resource.kind}/${namespace}/${name}`;
  const excluded = new Set(others.map(key));
  return targets.filter((target) => !excluded.has(key(target)));
}

export const isKept = (object: Obj): boolean =>
  annotationsOf(object)['helm.sh/resource-policy']?.trim().toLowerCase() === 'keep';

export async function readLive(context: Context, target: Target, options?: CallOptions): Promise<Obj | undefined> {
  return request(context, 'Get', pathOf(target), options).catch(ignoreNotFound);
}

async function apply(context: Context, target: Target, force: boolean): Promise<void> {
  const { resource, namespace, name, object: body } = target;
  const query = { fieldManager: 'helm', fieldValidation: 'Strict', force: String(force) };
  try {
    await request(context, 'Patch', pathOf(target), { body, query, contentType: 'application/apply-patch+yaml' });
  } catch (error) {
    const subject = `object ${namespace}/${name} ${groupVersionKind(resource)}`;
    if (hasReason(error, 'Conflict'))
      throw new HelmError(`conflict occurred while applying ${subject}: ${error.message}`);
    if (!hasFeature(context.client, 'HelmErrorTexts')) throw error;
    throw new HelmError(`server-side apply failed for ${subject}: ${messageOf(error)}`);
  }
}

/** Carries on after a failure, so one invalid object leaves the others installed. */
export async function createObjects(context: Context, targets: readonly Target[], force = false): Promise<void> {
  const errors: string[] = [];
  for (const target of targets) await apply(context, target, force).catch((error) => errors.push(messageOf(error)));
  if (errors.length > 0) throw new HelmError(errors.join('\n'));
}

/** Applies `targets` and prunes the rest of `current`. New objects are added to `created`, for `--cleanup-on-fail`. */
export async function updateObjects(
  context: Context,
  current: readonly Target[],
  targets: readonly Target[],
  created: Target[] = [],
): Promise<void> {
  const force = context.flags.bool('force-conflicts');
  const added = difference(targets, current);
  const errors: string[] = [];
  for (const target of targets) {
    const live = await readLive(context, target).catch(failWith('could not get information about the resource'));
    if (live === undefined) {
      created.push(target);
      await apply(context, target, force).catch(failWith('failed to create resource'));
    } else if (added.includes(target))
      throw new HelmError(`original object ${target.resource.kind} with the name ${goQuote(target.name)} not found`);
    else await apply(context, target, force).catch((error) => errors.push(messageOf(error)));
  }
  if (errors.length > 0) throw new HelmError(errors.join(' && '));
  for (const target of difference(current, targets)) {
    const live = await readLive(context, target);
    if (live !== undefined && !isKept(live))
      await deleteObjects(context, [target]).catch(failWith(`failed to delete resource ${target.name}`));
  }
}

export async function deleteObjects(
  context: Context,
  targets: readonly Target[],
  propagationPolicy = 'Background',
): Promise<void> {
  const errors: string[] = [];
  for (const target of targets)
    await request(context, 'Delete', pathOf(target), { body: { propagationPolicy } })
      .catch(ignoreNotFound)
      .catch((error) => errors.push(messageOf(error)));
  if (errors.length > 0) throw new HelmError(errors.join('; '));
}
