// preStop sleeps that are too long for the grace period, or too short for a cloud load balancer.
import type { Container } from '../../api/types.gen.ts';
import { annotationsOf, num, str, strings } from '../../cli/kubectl/object.ts';
import { parseDuration } from '../../lib/duration.ts';
import { listed } from '../../observe/selectors/words.ts';
import { SECOND } from '../../sim/env.ts';
import type { SourceObject } from '../application/application.ts';
import { backendsOf, isExported, isNamed, ofKind, selects, standInOf, type Manifests, type Risk } from './manifests.ts';

const DEFAULT_GRACE_SECONDS = 30;
/** A rule of thumb for how long a load balancer needs to stop using a Pod. */
const DEREGISTRATION_SECONDS = 30;
const DIRECT_CLASS = /^(?:gce(?:-internal)?|azure[/-]application-gateway|azure-alb-external)$/;
/** The annotations that make a load balancer bypass kube-proxy. */
const DIRECT_ANNOTATIONS = Object.entries({
  'alb.ingress.kubernetes.io/target-type': /^ip$/,
  'service.beta.kubernetes.io/aws-load-balancer-nlb-target-type': /^ip$/,
  'service.beta.kubernetes.io/aws-load-balancer-type': /^nlb-ip$/,
  'cloud.google.com/neg': /true|exposed_ports/,
  'kubernetes.io/ingress.class': DIRECT_CLASS,
});

export function shortGracePeriods(manifests: Manifests): Risk[] {
  return manifests.workloads.flatMap((source) =>
    source.containers.flatMap((container) => {
      const grace = num(source.pod, 'terminationGracePeriodSeconds') ?? DEFAULT_GRACE_SECONDS;
      const sleep = preStopSeconds(container);
      const { sigterm = '' } = standInOf(manifests, source, container) ?? {};
      const shutdown = /^\d/.test(sigterm) ? parseDuration(sigterm) / SECOND : 0;
      const steps = [
        ...(sleep > 0 ? [`sleeps for ${sleep} s in its preStop hook`] : []),
        ...(shutdown > 0 ? [`needs ${shutdown} s after SIGTERM`] : []),
      ];
      if (steps.length === 0 || (sleep < grace && sleep + shutdown <= grace)) return [];
      return {
        source,
        path:
          sleep > 0
            ? [...container.path, 'lifecycle', 'preStop']
            : [...source.templatePath, 'spec', 'terminationGracePeriodSeconds'],
        text: `Container ${container.name} ${listed(steps)}, but the grace period is ${grace} s, so it may be killed before it has shut down. Raise terminationGracePeriodSeconds above ${sleep + shutdown}.`,
      };
    }),
  );
}

export function directLoadBalancers(manifests: Manifests): Risk[] {
  return ofKind(manifests, 'Ingress', 'Service').flatMap((source) => {
    const path = directField(source);
    if (path === undefined) return [];
    const backends = source.kind === 'Service' ? [source] : backendsOf(source);
    const services = ofKind(manifests, 'Service').filter((service) =>
      backends.some((backend) => isNamed(service, backend)),
    );
    const names = manifests.workloads
      .filter((workload) => services.some((service) => selects(service, workload)))
      .filter(({ containers }) => containers.every((container) => preStopSeconds(container) < DEREGISTRATION_SECONDS))
      .map(({ name }) => name);
    if (names.length === 0) return [];
    const text = `Its cloud load balancer sends traffic straight to the Pods of ${listed(names)} and is slow to deregister them, which the drill doesn't simulate. Use a preStop sleep of at least ${DEREGISTRATION_SECONDS} s, a longer grace period and your provider's Pod readiness gate.`;
    return { source, path, text };
  });
}

function directField(source: SourceObject): string[] | undefined {
  if (DIRECT_CLASS.test(str(source.object, 'spec', 'ingressClassName'))) return ['spec', 'ingressClassName'];
  const annotations = annotationsOf(source.object);
  const [key] = DIRECT_ANNOTATIONS.find(([name, value]) => value.test(annotations[name] ?? '')) ?? [];
  // GKE annotates Services by default, and adds a status to those that a load balancer uses.
  if (key === 'cloud.google.com/neg' && isExported(source) && !(`${key}-status` in annotations)) return undefined;
  return key === undefined ? undefined : ['metadata', 'annotations', key];
}

/** The least time that the hook sleeps, as far as its text shows. */
function preStopSeconds({ lifecycle }: Container): number {
  const script = strings(lifecycle, 'preStop', 'exec', 'command').join(' ');
  const sleeps = [...script.matchAll(/\bsleep\s+["']?(\d+(?:\.\d+)?)(m?)/g)].map(
    ([, count, minutes]) => Number(count) * (minutes ? 60 : 1),
  );
  if (sleeps.length === 0) return num(lifecycle, 'preStop', 'sleep', 'seconds') ?? 0;
  return /\b(?:else|case)\b/.test(script) ? Math.min(...sleeps) : sleeps.reduce((sum, seconds) => sum + seconds);
}
