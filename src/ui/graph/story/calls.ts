import { labelSelector, matchesLabels } from '../../../api/selector.ts';
import { applicationOf } from '../../../cluster/notices/pods.ts';
import { nameIn, read } from '../../../cluster/stored.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Trip } from '../../stores/history.ts';
import { PREFIX, readAs } from '../../stores/parse.ts';
import { podsOf } from '../../stores/pods.ts';
import { residentsOf } from '../../stores/residents.ts';
import { hostOf, type StoredObject, type World } from '../../stores/world.ts';
import { storedUnder } from '../selectors/stored-under.ts';
import { listed } from '../selectors/words.ts';
import { object, Rank, sentences, type Moment, type Story, type Teller } from './story.ts';
import { failedVisits } from './visits.ts';

/** Calls between pods: their names, and the policies that drop them. */
export const calls: Teller = (moment) => [ofDns(moment) ?? [], ofPolicies(moment) ?? []].flat();

const DNS = `${PREFIX.deployments}kube-system/coredns`;

function ofDns(moment: Moment): Story | undefined {
  const { world } = moment;
  const works = podsOf(world).some(
    ({ namespace, name, shape }) => shape === 'running' && namespace === 'kube-system' && name.startsWith('coredns-'),
  );
  // Users may have another name server behind the Service.
  const hasOther = storedUnder(world, PREFIX.endpointslices).some(
    (stored) =>
      stored.key.startsWith(`${PREFIX.endpointslices}kube-system/kube-dns-`) &&
      readAs('endpointslices', stored).endpoints?.some(
        ({ conditions, targetRef }) => conditions?.ready === true && targetRef?.name?.startsWith('coredns-') !== true,
      ),
  );
  if (works || hasOther) return undefined;
  return {
    topic: 'no-dns',
    rank: Rank.traffic,
    bad: true,
    says: 'DNS is down: no pod of CoreDNS is Ready.',
    more: sentences('Pods cannot find Services by name. Calls to an IP address still work.', failedVisits(moment)),
    subject: object(world.objects.has(DNS) ? DNS : `${PREFIX.services}kube-system/kube-dns`),
  };
}

const POLICIES = '/registry/networkpolicies/';
const DROPPED = /^no policy allows this (ingress|egress) of pod (\S+)$/;
/** The trace has a dropped call only when its client gives up. */
const RECENT = 30 * SECOND;
const MAX_TRIPS = 300;

function ofPolicies({ world, history, now }: Moment): Story | undefined {
  const policies = storedUnder(world, POLICIES);
  if (policies.length === 0) return undefined;
  // Calls from before the last change say nothing about the present policies.
  const changedAt = history.byRevision.get(world.changed.get(POLICIES) ?? 0)?.[0]?.at ?? 0;
  const since = Math.max(now - RECENT, changedAt);
  for (const trip of history.trips.items.slice(-MAX_TRIPS).reverse()) {
    if (trip.failed === undefined || trip.at < since) continue;
    const [, direction, key] = DROPPED.exec(trip.rules.at(-1)?.comment ?? '') ?? [];
    const guarded = world.pods.get(`${PREFIX.pods}${key ?? ''}`);
    if (guarded === undefined) continue;
    const pod = readAs('pods', guarded);
    const names = policies
      .filter((stored) => {
        const { metadata, spec } = read('networkpolicies', stored);
        const applies = spec?.policyTypes?.some((type) => type.toLowerCase() === direction) === true;
        const selects = matchesLabels(labelSelector(spec?.podSelector ?? {}), pod.metadata?.labels);
        return applies && selects && metadata?.namespace === pod.metadata?.namespace;
      })
      .map((stored) => nameIn(stored.key));
    const to = direction === 'ingress' ? applicationOf(pod) : calleeOf(world, trip);
    return {
      topic: 'dropped',
      rank: Rank.traffic,
      bad: true,
      says: `A NetworkPolicy drops calls from ${callerOf(world, trip)} to ${to}.`,
      more: `No rule of ${listed(names)} allows them, so they time out.`,
      subject: { kind: 'request', id: trip.connection },
    };
  }
  return undefined;
}

const nameOf = (stored: StoredObject | undefined): string | undefined =>
  stored && applicationOf(readAs('pods', stored));

function callerOf(world: World, { from }: Trip): string {
  const ip = world.processes.get(from)?.ip;
  const sandbox = residentsOf(world, hostOf(from)).sandboxes.findLast((one) => one.ip === ip);
  return (
    nameOf(world.pods.get(`${PREFIX.pods}${sandbox?.pod ?? ''}`)) ??
    (from.startsWith('internet/') ? 'visitors' : hostOf(from))
  );
}

function calleeOf(world: World, { dialled }: Trip): string {
  const ip = dialled.replace(/:\d+$/, '');
  const service = storedUnder(world, PREFIX.services).find(
    (stored) => readAs('services', stored).spec?.clusterIP === ip,
  );
  if (service !== undefined) return nameIn(service.key);
  return nameOf([...world.pods.values()].find((stored) => readAs('pods', stored).status?.podIP === ip)) ?? dialled;
}
