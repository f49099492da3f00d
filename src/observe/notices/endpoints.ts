import { PREFIX, readAs, type Objects, type Stored } from '../store/stored.ts';

const READY = '"ready":true';

/** Counts in the text, because a slice is large and changes with each of its pods. */
export function readyIn(slice: Stored | undefined): number {
  const text = slice?.value ?? '';
  let count = 0;
  for (let at = text.indexOf(READY); at >= 0; at = text.indexOf(READY, at + 1)) count++;
  return count;
}

/** The key of a slice's Service, if it exists. */
export function serviceOf({ objects }: Objects, slice: Stored | undefined): string | undefined {
  const { namespace = '', labels } = readAs('endpointslices', slice).metadata ?? {};
  const key = `${PREFIX.services}${namespace}/${labels?.['kubernetes.io/service-name'] ?? ''}`;
  return objects.has(key) ? key : undefined;
}

/** The number of ready endpoints in all slices of a Service. */
export function readyOf(cluster: Objects, service: string): number {
  let count = 0;
  for (const stored of cluster.objects.values())
    if (stored.key.startsWith(PREFIX.endpointslices) && serviceOf(cluster, stored) === service)
      count += readyIn(stored);
  return count;
}
