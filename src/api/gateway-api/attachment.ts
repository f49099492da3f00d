// Which Gateway, listeners and host names a route asks for.
import { GATEWAY_GROUP, type HTTPRoute, type Listener, type ParentRef, type Reference } from './types.ts';

/** `namespace/name` of a reference in an object of this namespace. */
export function keyOfReference({ namespace, name }: Reference, own = ''): string {
  return `${namespace ?? own}/${name}`;
}

export function namesGateway({ group = GATEWAY_GROUP, kind = 'Gateway' }: ParentRef): boolean {
  return group === GATEWAY_GROUP && kind === 'Gateway';
}

export function namesListener(parent: ParentRef, { name, port }: Listener): boolean {
  return (parent.sectionName ?? name) === name && (parent.port ?? port) === port;
}

/** `''` covers all hosts. Unlike in an Ingress, `*` stands for one label or more. */
export function coversHost(pattern: string, host: string): boolean {
  return pattern === '' || pattern === host || (pattern.startsWith('*.') && host.endsWith(pattern.slice(1)));
}

/** The host names that both the route and the listener accept. */
export function sharedHosts({ spec: { hostnames = [] } }: HTTPRoute, { hostname = '' }: Listener): string[] {
  if (hostnames.length === 0) return [hostname];
  return hostnames.flatMap((own) => (coversHost(hostname, own) ? own : coversHost(own, hostname) ? hostname : []));
}
