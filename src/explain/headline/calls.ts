import { diagnoseConnection } from '../../observe/diagnosis/connection.ts';
import { causesOfConnection } from '../causes/request.ts';
import { originOf } from '../questions/steps.ts';
import type { Pod } from '../../api/types.gen.ts';
import { applicationOf } from '../../observe/notices/pods.ts';
import { isSnapshotRun } from '../../observe/store/snapshot-start.ts';
import { nameIn, PREFIX, readAs } from '../../observe/store/stored.ts';
import { SECOND } from '../../sim/env.ts';
import { podsOf } from '../../observe/model/pods.ts';
import { addressOf, partsOfAddress } from '../../observe/model/trips.ts';
import { hostOf, type World } from '../../observe/model/world.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { listed } from '../../observe/selectors/words.ts';
import { object, Rank, sentences, type Moment, type Headline, type HeadlineRule } from './headline.ts';
import { failedVisits } from './visits.ts';
import { failingAgentOn } from '../clues/components.ts';

/** Calls between pods: their names, and the policies that drop them. */
export const calls: HeadlineRule = (moment) => [ofDns(moment) ?? [], ofPolicies(moment) ?? []].flat();

const DNS = `${PREFIX.deployments}kube-system/coredns`;

function ofDns(moment: Moment): Headline | undefined {
  const { world } = moment;
  // Nothing runs in a snapshot's Pods, and its name servers can have any name.
  if (isSnapshotRun(world)) return undefined;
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
    says: 'DNS is down: no CoreDNS Pod is Ready.',
    symptom: "Service names don't resolve.",
    more: sentences(dnsEffect(moment), failedVisits(moment)),
    subject: object(world.objects.has(DNS) ? DNS : `${PREFIX.services}kube-system/kube-dns`),
  };
}

function dnsEffect(moment: Moment): string {
  const hosts = podsOf(moment.world).flatMap(({ owner, node }) => (owner === 'coredns' ? node : []));
  const broken = hosts.find((host) => failingAgentOn(moment, host, 'network'));
  if (broken !== undefined) return `The Pod network on ${broken} isn't working either.`;
  return `Pods cannot resolve Service names${connectsByAddress(moment) ? ', but can still connect by IP address' : ''}.`;
}

/** The latest connection from one Pod to another opened, and it was recent. */
function connectsByAddress({ world, now }: Moment): boolean {
  const dial = world.dials.findLast(
    ({ caller, callee }) => caller !== undefined && callee !== undefined && caller !== callee,
  );
  return dial?.result === 'open' && now - dial.at < RECENT;
}

const POLICIES = '/registry/networkpolicies/';
/** A dropped call matters for this time. */
const RECENT = 60 * SECOND;

function ofPolicies(moment: Moment): Headline | undefined {
  const { world, history, now } = moment;
  const policies = storedUnder(world, POLICIES);
  if (policies.length === 0) return undefined;
  // Calls from before the last change say nothing about the present policies.
  const changedAt = history.byRevision.get(world.changed.get(POLICIES) ?? 0)?.[0]?.at ?? 0;
  const since = Math.max(now - RECENT, changedAt);
  const dial = world.barredDial;
  if (dial === undefined || dial.at < since) return undefined;
  const [caller, callee] = [podOf(world, dial.caller), podOf(world, dial.callee)];
  const trip = history.trips.items.findLast(({ connection }) => connection === dial.connection);
  const reason = trip && diagnoseConnection(moment, trip);
  const deciding =
    reason?.kind === 'policy'
      ? reason.policies.map(({ metadata }) => `${POLICIES}${metadata?.namespace ?? ''}/${metadata?.name ?? ''}`)
      : [];
  const [first] = deciding;
  if (trip === undefined || first === undefined) return undefined;
  const outside = dial.from.startsWith('internet/') ? 'visitors' : hostOf(dial.from);
  const from = caller === undefined ? outside : applicationOf(caller);
  const to = callee === undefined ? dial.dialled : applicationOf(callee);
  // Policies see the target port, which is easy to confuse with the port that the client used.
  const { port } = partsOfAddress(addressOf(trip));
  const onPort = port === partsOfAddress(trip.dialled).port ? '' : ` on the Service's target port ${port}`;
  return {
    topic: 'dropped',
    rank: Rank.traffic,
    bad: true,
    says: `A NetworkPolicy is blocking traffic from ${from} to ${to}.`,
    more: `No rule in ${deciding.length === 1 ? 'policy' : 'policies'} ${listed(deciding.map(nameIn))} allows it${onPort}, so connections time out.`,
    subject: object(first),
    origin: originOf(history, causesOfConnection(moment, trip, reason)),
  };
}

function podOf({ pods, sandboxes }: World, uid = ''): Partial<Pod> | undefined {
  const stored = pods.get(`${PREFIX.pods}${sandboxes.get(uid)?.pod ?? ''}`);
  return stored && readAs('pods', stored);
}
