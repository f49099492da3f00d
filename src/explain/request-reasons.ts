// Reasons for a failed request. They read the objects as they were at its time, because the cluster may have recovered since.
import { includesLabels } from '../api/selector.ts';
import type { HTTPIngressPath } from '../api/types.gen.ts';
import { parseUrl } from '../lib/url.ts';
import type { Micros } from '../sim/env.ts';
import type { History } from '../observe/model/history.ts';
import { objectsAt } from '../observe/model/writes.ts';
import { readyIn } from './answers/endpoint.ts';
import { hasPort } from './answers/ingress.ts';
import { allowedBy, isolates } from './answers/policy.ts';
import { selectorText } from './answers/service.ts';
import { counted, listed } from '../observe/selectors/words.ts';

/** Why a Service had no ready endpoint. */
export function whyNoEndpoint(history: History, namespace: string, name: string, at: Micros): string[] {
  const service = objectsAt(history, 'services', `${namespace}/`, at).find(({ metadata }) => metadata?.name === name);
  if (service === undefined) return [];
  const selector = selectorText(service);
  if (selector === '') return [`The Service ${name} had no selector.`];
  const pods = objectsAt(history, 'pods', `${namespace}/`, at).filter(({ metadata }) =>
    includesLabels(service.spec?.selector ?? {}, metadata?.labels),
  );
  if (pods.length === 0) return [`Its selector ${selector} matched no pod.`];
  return [`Its selector ${selector} matched ${counted(pods.length, 'pod')}, but none was a ready endpoint.`];
}

/** Why a Service's rule on `host` led a request to the address of a dead pod. */
export function whyLedThere(history: History, address: string, host: string, at: Micros): string[] {
  const ip = address.replace(/:\d+$/, '');
  const endpoint = readyIn(objectsAt(history, 'endpointslices', '', at)).find(({ addresses }) =>
    addresses.includes(ip),
  );
  if (endpoint === undefined)
    return host === '' ? [] : [`${ip} was no ready endpoint, but the packet rules of ${host} still led there.`];
  const { targetRef, service } = endpoint;
  return [
    `${targetRef?.name ?? ip} was still an endpoint of the Service ${service}. A dead machine reports nothing, so the cluster needs 50 s and a working control plane to remove its pods.`,
  ];
}

/** The sentences for a packet filter's comment `no policy allows this ingress of pod default/db`. */
export function whyDropped(history: History, comment: string, at: Micros): string[] | undefined {
  const [, way, namespace = '', name = ''] = /^no policy allows this (\w+) of pod (.+)\/(.+)$/.exec(comment) ?? [];
  if (way === undefined) return undefined;
  const direction = way === 'ingress' ? 'Ingress' : 'Egress';
  const pod = objectsAt(history, 'pods', `${namespace}/`, at).find(({ metadata }) => metadata?.name === name);
  const policies = objectsAt(history, 'networkpolicies', `${namespace}/`, at).filter(
    (policy) => pod !== undefined && isolates(policy, pod, direction),
  );
  const names = policies.map(({ metadata }) => metadata?.name ?? '');
  const who =
    names.length === 0
      ? 'A NetworkPolicy isolates'
      : names.length === 1
        ? `The NetworkPolicy ${listed(names)} isolates`
        : `The NetworkPolicies ${listed(names)} isolate`;
  return [
    `${who} ${name}, and no rule allows this ${direction === 'Ingress' ? 'incoming' : 'outgoing'} connection.`,
    ...policies.map((policy, i) => `${names[i] ?? ''} allows ${allowedBy(policy, direction)}.`),
  ];
}

/** The Ingress that had a rule for an address, and the rule's backend. */
export function routeOf(history: History, url: string, at: Micros) {
  const { host: hostname = '', path = '/' } = parseUrl(url) ?? {};
  const [pathname = '/'] = path.split('?');
  const ingresses = objectsAt(history, 'ingresses', '', at);
  const routes = ingresses.flatMap(({ metadata, spec }) =>
    (spec?.rules ?? [])
      .filter(({ host }) => fitsHost(host, hostname))
      .flatMap(({ host = '', http }) => (http?.paths ?? []).map((one) => ({ ...one, host, metadata })))
      .filter((one) => fitsPath(one, pathname)),
  );
  const [route] = routes.sort((a, b) => b.host.length - a.host.length || (b.path ?? '').length - (a.path ?? '').length);
  const fallback = ingresses.find(({ spec }) => spec?.defaultBackend !== undefined);
  const { metadata, backend } = route ?? { metadata: fallback?.metadata, backend: fallback?.spec?.defaultBackend };
  return { metadata, backend, asked: hostname + pathname };
}

/** Why an ingress controller answered by itself. The first text continues "… answered 503, because". */
export function whyNotForwarded(history: History, url: string, at: Micros): string[] | undefined {
  const { metadata, backend, asked } = routeOf(history, url, at);
  if (backend === undefined) return [`no Ingress has a rule for ${asked}.`];
  const name = backend.service?.name;
  if (name === undefined) return undefined;
  const namespace = metadata?.namespace ?? '';
  const leads = `the Ingress ${metadata?.name ?? ''} leads to the Service ${name}`;
  const service = objectsAt(history, 'services', `${namespace}/`, at).find((one) => one.metadata?.name === name);
  if (service === undefined) return [`${leads}, which did not exist.`];
  if (service.spec?.type === 'ExternalName') return undefined;
  const port = backend.service?.port;
  if (!hasPort(service.spec, port)) return [`${leads}, which had no port ${port?.number ?? port?.name ?? ''}.`];
  if (readyIn(objectsAt(history, 'endpointslices', `${namespace}/`, at)).some((one) => one.service === name))
    return undefined;
  return [`${leads}, which had no ready endpoint.`, ...whyNoEndpoint(history, namespace, name, at)];
}

function fitsHost(rule: string | undefined, host: string): boolean {
  return rule === undefined || rule === '' || rule === host || rule === host.replace(/^[^.]+/, '*');
}

/** Controllers read other types of paths in their own ways. The part before a pattern decides here. */
function fitsPath({ path = '/', pathType }: HTTPIngressPath, asked: string): boolean {
  if (pathType === 'Exact') return path === asked;
  if (pathType === 'Prefix') return `${asked}/`.startsWith(`${path.replace(/\/$/, '')}/`);
  return asked.startsWith(path.replace(/[(*[.].*/, ''));
}
