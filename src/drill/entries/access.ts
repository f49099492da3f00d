// The visitors stand for many permitted clients, but they have one address and no password. These changes let them in.
import type { Ingress, Service } from '../../api/types.gen.ts';
import { listed } from '../../observe/selectors/words.ts';
import { DRILL_INGRESS } from './entrance.ts';
import { patchLine } from './lines.ts';
import { usesBalancer } from './services.ts';

interface Change {
  readonly line?: string;
  readonly assumption: string;
}

export function accessToService(service: Service): Change[] {
  const { metadata, spec } = service;
  const name = `Service ${metadata.namespace}/${metadata.name}`;
  const changes: Change[] = [];
  if (spec.sessionAffinity === 'ClientIP')
    changes.push({
      line: patchLine('service', metadata, { spec: { sessionAffinity: 'None', sessionAffinityConfig: null } }),
      assumption: `Session affinity is turned off for ${name}, because each request represents a different client.`,
    });
  if (usesBalancer(service) && spec.loadBalancerSourceRanges?.length)
    changes.push({
      line: patchLine('service', metadata, { spec: { loadBalancerSourceRanges: null } }),
      assumption: `${name} runs without its loadBalancerSourceRanges.`,
    });
  if (!usesBalancer(service) && spec.externalTrafficPolicy === 'Local')
    changes.push({
      assumption: `The externalTrafficPolicy of ${name} is not tested, because the drill knows nothing about its load balancer.`,
    });
  return changes;
}

/** These refuse the visitors, treat them as one client, need another program, or hide an outage behind an error page. */
const IGNORED =
  /^nginx\.ingress\.kubernetes\.io\/(auth-.*|limit-.*|.*-source-range|.*-snippet|upstream-hash-by|default-backend|custom-headers|custom-http-errors)$/;
const ANY_SCHEME = 'nginx.ingress.kubernetes.io/kubarium-any-scheme';
const OLD_CLASS = 'kubernetes.io/ingress.class';

export function accessToIngress({ metadata, spec }: Ingress): Change {
  const ignored = Object.keys(metadata.annotations ?? {}).filter((key) => IGNORED.test(key));
  const wanted = spec.ingressClassName ?? metadata.annotations?.[OLD_CLASS] ?? 'nginx';
  const removed = Object.fromEntries([OLD_CLASS, ...ignored].map((key) => [key, null]));
  // Other controllers have their own ways to choose TLS for a backend.
  const annotations = wanted === 'nginx' ? removed : { ...removed, [ANY_SCHEME]: 'true' };
  const instead = wanted === 'nginx' ? '' : `, overriding its class ${wanted}`;
  const without = ignored.length === 0 ? '' : ` It ignores ${listed(ignored.map((key) => key.replace(/.*\//, '')))}.`;
  return {
    line: patchLine('ingress', metadata, { metadata: { annotations }, spec: { ingressClassName: DRILL_INGRESS } }),
    assumption: `The drill's own ingress-nginx serves Ingress ${metadata.namespace}/${metadata.name}${instead}.${without}`,
  };
}
