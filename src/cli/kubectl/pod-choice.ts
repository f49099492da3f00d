import { hasFeature } from '../../api/features.ts';
import { requireBuiltIn } from './built-in.ts';
import type { Context } from './command.ts';
import { pathTo } from './discovery.ts';
import type { ApiResource } from './discovery.ts';
import { CliError } from './errors.ts';
import { namedObject } from './named-object.ts';
import { annotationsOf, list, nameOf, record, str, stringMap } from './object.ts';
import { byActivity, byLogging } from './pod-order.ts';
import type { Obj } from './server.ts';
import { discoveryOf } from './selection.ts';
import { formatSelector, labelSelector } from '../../api/selector.ts';
import { goQuote } from '../text/go-quote.ts';

export interface ChosenPod {
  readonly resource: ApiResource;
  readonly pod: Obj;
}

/** Resolves `POD` or `TYPE/NAME` to a pod; for a workload, to one of its pods. Models polymorphichelpers.AttachablePodForObject. */
export async function choosePod(
  context: Context,
  word: string,
  announce: boolean,
  purpose: 'attach to' | 'get the logs from' = 'attach to',
): Promise<ChosenPod> {
  const pods = await discoveryOf(context).find('pods');
  const [type, name] = word.includes('/') ? (word.split('/') as [string, string]) : ['pods', word];
  const resource = type === 'pods' ? pods : await discoveryOf(context).find(type);
  const namespace = resource.namespaced ? context.namespace : '';
  const object = await namedObject(context.server, { resource, namespace, name });
  requireBuiltIn(resource);
  if (resource.kind === 'Pod') return { resource: pods, pod: object };
  if (record(object, 'spec')['selector'] === undefined)
    throw new CliError(`cannot ${purpose} *v1.${resource.kind}: selector for *v1.${resource.kind} not implemented`);
  const selector = selectorOf(resource, object);
  const answer = await context.server.json('GET', pathTo(pods, context.namespace), {
    query: { labelSelector: selector },
  });
  const found = list(answer, 'items').map((each) => ({ ...each, apiVersion: 'v1', kind: 'Pod' }));
  const [pod] = found.toSorted(purpose === 'get the logs from' ? byLogging : byActivity);
  if (pod === undefined) throw new CliError('timed out waiting for the condition');
  if (announce && found.length > 1) context.err(`Found ${found.length} pods, using pod/${nameOf(pod)}\n`);
  return { resource: pods, pod };
}

export function selectorOf(resource: ApiResource, object: Obj): string {
  requireBuiltIn(resource);
  if (resource.kind === 'Service' || resource.kind === 'ReplicationController') {
    const labels = stringMap(object, 'spec', 'selector');
    if (Object.keys(labels).length === 0)
      throw new CliError(`invalid service ${goQuote(nameOf(object))}: Service is defined without a selector`);
    return Object.entries(labels)
      .map(([key, value]) => `${key}=${value}`)
      .join(',');
  }
  const selector = record(object, 'spec', 'selector');
  if (Object.keys(selector).length === 0)
    throw new CliError(`cannot get the logs from ${resource.kind}: selector is missing`);
  return formatSelector(labelSelector(selector));
}

export const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

export function containerNames(pod: Obj): string[] {
  return ['initContainers', 'containers', 'ephemeralContainers'].flatMap((field) =>
    list(pod, 'spec', field).map((each) => str(each, 'name')),
  );
}

/** The default container of a command. Prints a hint if there are several. */
export function defaultContainer(context: Context, pod: Obj, quiet = false): string {
  const wanted = annotationsOf(pod)[DEFAULT_CONTAINER];
  const own = list(pod, 'spec', 'containers').map((each) => str(each, 'name'));
  if (wanted !== undefined && own.includes(wanted)) return wanted;
  const all = containerChoices(pod);
  if (all.length > 1 && !quiet) context.err(`Defaulted container ${goQuote(own[0] ?? '')} out of: ${all.join(', ')}\n`);
  return own[0] ?? '';
}

function containerChoices(pod: Obj): string[] {
  const names = (field: string, suffix = ''): string[] =>
    list(pod, 'spec', field).map((container) => str(container, 'name') + suffix);
  return [...names('containers'), ...names('ephemeralContainers', ' (ephem)'), ...names('initContainers', ' (init)')];
}

/** Rejects a name that the Pod lacks, and lists its containers. Older clients leave this to each command or to the server. */
export function checkContainer(context: Context, pod: Obj, name: string): void {
  if (!hasFeature(context.io.release, 'KubectlContainerChoices') || name === '' || containerNames(pod).includes(name))
    return;
  throw new CliError(
    `container ${name} is not valid for pod ${nameOf(pod)} out of: ${containerChoices(pod).join(', ')}`,
  );
}

/** The container of exec, attach and cp. */
export function chooseContainer(context: Context, pod: Obj): string {
  const wanted = context.flags.string('container');
  checkContainer(context, pod, wanted || (annotationsOf(pod)[DEFAULT_CONTAINER] ?? ''));
  return wanted || defaultContainer(context, pod, context.flags.bool('quiet'));
}
