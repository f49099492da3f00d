import type { Pod } from '../../api/types.gen.ts';
import { MOST_VISITORS, onlyConnects } from '../../api/visitors.ts';
import { objectAt, objectsAt } from '../../observe/model/writes.ts';
import type { Parsed } from '../../observe/store/stored.ts';
import { MINUTE } from '../../sim/env.ts';
import type { Application } from '../application/application.ts';
import type { DrillRun } from '../drill-run.ts';
import type { Assumption } from '../result.ts';
import { ownsPod } from '../workload-pods.ts';
import { accessToIngress, accessToService } from './access.ts';
import { DRILL_INGRESS, entranceOf } from './entrance.ts';
import type { DrillEntry, EntranceNode, EntryPlan, FoundEntry, UnvisitedEntry } from './entry.ts';
import { tryFirstVisits } from './first-visits.ts';
import { ingressEntries } from './ingresses.ts';
import { visitorExemptions } from './policies.ts';
import { apply, applyRoutes, routeEntries } from './routes.ts';
import { podsBehind, serviceEntries, usesBalancer } from './services.ts';

export const MAX_DRILL_ENTRIES = MOST_VISITORS;

export interface OpenEntries {
  /** A pod has answered each of them. Their URLs differ. */
  readonly entries: readonly DrillEntry[];
  /** They fail before any failure, so they get no verdict. */
  readonly unreachable: readonly UnvisitedEntry[];
  readonly assumptions: readonly Assumption[];
}

/** Finds the entries of a started application, and visits each of them once. */
export async function openEntries(run: DrillRun, application: Application): Promise<OpenEntries> {
  const entrance = entranceOf(run);
  const changes = await allowTraffic(run, application, entrance);
  const services = stored(run, application, 'Service', 'services');
  const pods = () => objectsAt(run.model, 'pods', '', run.now) as Pod[];
  const podsOf = (plan: EntryPlan): Pod[] =>
    services
      .filter(({ metadata }) => plan.services.includes(`${metadata.namespace}/${metadata.name}`))
      .flatMap((service) => podsBehind(service, pods()));
  const isStandIn = (pod: Pod) => application.workloads.some((workload) => workload.standIn && ownsPod(workload, pod));
  const found = chooseEntries(
    [
      ...stored(run, application, 'Ingress', 'ingresses').flatMap((ingress) => ingressEntries(ingress, entrance.ip)),
      ...routeEntries(run.model.world, entrance.ip),
      ...serviceEntries(services, pods(), entrance.ip, isStandIn),
    ].map((one) => ('visits' in one ? checkPods(one, podsOf(one), entrance) : one)),
  );
  const unvisited = found.filter((entry) => 'reason' in entry);
  const entries: DrillEntry[] = [];
  for (const [plan, visit] of await tryFirstVisits(
    run,
    found.filter((entry) => 'visits' in entry),
    podsOf,
    isStandIn,
  )) {
    const { name, visits: _, ...rest } = plan;
    const own = podsOf(plan);
    const workloads = application.workloads.filter((workload) => own.some((pod) => ownsPod(workload, pod)));
    if (typeof visit === 'string') unvisited.push({ name, reason: visit });
    else entries.push({ name, ...rest, ...visit, workloads });
  }
  const texts = [
    `Traffic enters through an extra node, ${entrance.name}, which also runs cluster DNS and is excluded from all failures.`,
    ...changes,
    ...entries
      .filter(({ url }) => onlyConnects(url))
      .map(({ name }) => `${name} does not speak HTTP, so a TCP connection counts as a success.`),
    ...unvisited.filter(({ skipped }) => skipped).map(({ name, reason }) => `${name} was skipped. ${reason}`),
  ];
  return {
    entries,
    unreachable: unvisited.filter(({ skipped }) => !skipped),
    assumptions: texts.map((text) => ({ kind: 'visit', text })),
  };
}

/** The application's objects as the API server has checked and completed them. */
function stored<K extends keyof Parsed>(run: DrillRun, { objects }: Application, kind: string, resource: K) {
  const keys = new Set(
    objects.filter((object) => object.kind === kind).map(({ namespace, name }) => `${namespace}/${name}`),
  );
  return [...keys].map((key) => objectAt(run.model, resource, key, run.now)).filter(Boolean) as Parsed[K][];
}

/** Returns the assumptions. */
async function allowTraffic(run: DrillRun, application: Application, entrance: EntranceNode): Promise<string[]> {
  const services = () => stored(run, application, 'Service', 'services');
  const ingresses = stored(run, application, 'Ingress', 'ingresses');
  const changes = [...services().flatMap(accessToService), ...ingresses.map(accessToIngress)];
  for (const { line } of changes) if (line !== undefined) await run.must(line);
  const assumptions = [...changes.map(({ assumption }) => assumption), ...(await applyRoutes(run, application))];
  const policies = stored(run, application, 'NetworkPolicy', 'networkpolicies');
  await apply(run, 'policies', visitorExemptions(policies, entrance));
  if (policies.length > 0)
    assumptions.push("NetworkPolicies apply to the application's own calls, but not to the drill's visitors.");
  if (ingresses.length > 0) await run.must(`kubectl -n ${DRILL_INGRESS} rollout status deployment`);
  await run.until(
    () => services().every((service) => !usesBalancer(service) || service.status?.loadBalancer?.ingress),
    MINUTE,
  );
  return assumptions;
}

function checkPods(plan: EntryPlan, pods: readonly Pod[], entrance: EntranceNode): FoundEntry {
  const { name, services } = plan;
  if (pods.length === 0) return { name, reason: `The manifests define no Pods for Service ${services.join(' or ')}.` };
  const onEntrance = pods.find(
    ({ metadata, spec }) => spec.nodeName === entrance.name && metadata.ownerReferences?.[0]?.kind !== 'DaemonSet',
  );
  return onEntrance
    ? {
        name,
        reason: `Its Pod ${onEntrance.metadata.name} runs on ${entrance.name}, which is excluded from all failures.`,
      }
    : plan;
}

/** Keeps the visitors' limit, and gives each entry its own URLs. Each Service gets one entry before any gets a second. */
export function chooseEntries(found: readonly FoundEntry[]): FoundEntry[] {
  // A canary's Ingress shares its visitors with the main one.
  const byAddress = new Map<string, EntryPlan>();
  for (const plan of found.filter((entry) => 'visits' in entry)) {
    const address = JSON.stringify(plan.visits[0]);
    const twin = byAddress.get(address);
    byAddress.set(
      address,
      twin ? { ...twin, name: `${twin.name} and ${plan.name}`, services: [...twin.services, ...plan.services] } : plan,
    );
  }
  const plans = [...byAddress.values()];
  const firsts = plans.filter((plan) => plan === plans.find(({ services }) => services[0] === plan.services[0]));
  const chosen = [...new Set([...firsts, ...plans])].slice(0, MAX_DRILL_ENTRIES);
  const taken = new Set<string>();
  const limited = plans.map((plan, i): FoundEntry => {
    if (!chosen.includes(plan))
      return {
        name: plan.name,
        reason: `A drill tests at most ${MAX_DRILL_ENTRIES} targets. Drill the application in parts.`,
      };
    const own = (url: string) => (taken.has(url) ? `${url}${url.includes('?') ? '&' : '?'}entry=${i + 1}` : url);
    const visits = plan.visits.map((visit) => ({ ...visit, url: own(visit.url) }));
    for (const { url } of visits) taken.add(url);
    return { ...plan, visits };
  });
  return [...limited, ...found.filter((entry) => 'reason' in entry)];
}
