// The checks that the cluster has to pass before the status line may sound healthy.
import { diagnoseConnection, refusalOf } from '../../observe/diagnosis/connection.ts';
import { failingCallerOf } from '../../observe/diagnosis/failing-container.ts';
import { concernOf, concernsOf, type Concern } from '../../observe/diagnosis/health.ts';
import { diagnoseService } from '../../observe/diagnosis/service.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import { routerOf, type Trip } from '../../observe/model/trips.ts';
import { kindText, nameIn, objectOf, partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { answerOfWrites } from '../answers/reported.ts';
import { faultOf, healedAfter } from '../causes/attribution.ts';
import { causesOfConnection } from '../causes/request.ts';
import { LOOKUP_RESULTS } from '../clues/lookups.ts';
import { actionAmong, originOf } from '../questions/steps.ts';
import { connectionTexts } from '../request-reasons.ts';
import { object, quoted, Rank, type Headline, type Moment } from './headline.ts';
import { ofRepeatedEvictions } from './evictions.ts';

/** Replaces a reassuring headline if the evidence doesn't support it. */
export function verified(moment: Moment, headline: Headline): Headline {
  if (headline.bad || headline.rank > Rank.progress) return headline;
  if (headline.rank === Rank.progress) {
    // Work in progress stays on the line unless that very object is stuck. A Job can run for hours, so it yields to failing connections too.
    const key = headline.subject && 'key' in headline.subject ? headline.subject.key : undefined;
    const stored = moment.world.objects.get(key ?? '');
    const own = stored && concernOf(moment.world, stored, moment.epoch);
    if (own?.bad) return ofConcern(own);
    if (headline.topic === 'job') return ofConnections(moment) ?? headline;
    return headline;
  }
  const concerns = concernsOf(moment.world, moment.epoch);
  const [first] = concerns;
  const problem = ofWrites(moment) ?? (first?.bad ? ofConcern(first) : ofHiddenFailures(moment));
  if (problem !== undefined) return problem;
  if (first === undefined || headline.topic !== 'calm') return headline;
  return ofStartingAddOn(moment, concerns) ?? ofConcern(first);
}

/** Failures that no object's current status shows. */
const ofHiddenFailures = (moment: Moment): Headline | undefined =>
  ofConnections(moment) ?? ofLookups(moment) ?? ofRepeatedEvictions(moment);

/** A new cluster's add-ons report False conditions for a while, which would read like an outage. */
function ofStartingAddOn({ now }: Moment, concerns: readonly Concern[]): Headline | undefined {
  for (const concern of concerns) {
    const { key, createdAt } = concern.stored;
    const isMetricsApi = nameIn(key) === 'v1beta1.metrics.k8s.io';
    if (now - createdAt < MINUTE && (isMetricsApi || key.startsWith(`${PREFIX.deployments}kube-system/`)))
      return {
        ...ofConcern(concern),
        says: `The add-on ${isMetricsApi ? 'metrics-server' : nameIn(key)} is starting.`,
        more: '',
      };
  }
  const pod = concerns.find(
    ({ stored }) => stored.key.startsWith(`${PREFIX.pods}kube-system/`) && now - stored.createdAt < MINUTE,
  );
  return pod && { ...ofConcern(pod), says: `${nameIn(pod.stored.key)} is starting.`, more: '' };
}

function ofWrites(moment: Moment): Headline | undefined {
  const answer = answerOfWrites(moment);
  return answer && { topic: 'writes-fail', rank: Rank.lasting, bad: true, says: answer.says };
}

function ofConcern({ stored, release, state, message, bad }: Concern): Headline {
  const { namespace = 'default', name } = partsOfKey(stored.key);
  const kind = release ? 'Helm release' : kindText(stored.key, objectOf(stored));
  return {
    topic: bad ? 'unhealthy' : 'settling',
    rank: Rank.lasting,
    bad,
    says: `${kind} ${namespace === 'default' ? '' : `${namespace}/`}${release ?? name} ${state}.`,
    more: quoted(message),
    subject: object(stored.key),
    waits: !bad,
  };
}

/** A connection attempt can go 32 s between two SYNs. */
const RECENT = 40 * SECOND;
const MAX_TRIPS = 300;

/** Finds an endpoint that still refuses connections, or a Pod whose last two connections to an address failed. */
function ofConnections(moment: Moment): Headline | undefined {
  const { world, history, now } = moment;
  const recent = history.trips.items.slice(-MAX_TRIPS).filter(({ at, failedAt = at }) => now - failedAt < RECENT);
  const neverOpened = ({ failed, to, dialled }: Trip): boolean => failed !== undefined && to === dialled;
  const trip = recent.findLast(neverOpened);
  if (trip === undefined) return undefined;
  const headline = (says: string, key: string): Headline | undefined => {
    const reason = diagnoseConnection(moment, trip);
    const causes = causesOfConnection(moment, trip, reason);
    if (healedAfter(faultOf(history, actionAmong(history, causes)?.id), trip.at) !== undefined) return undefined;
    const origin = originOf(history, causes);
    const [more] = connectionTexts(world, trip, reason);
    return { topic: 'connections-fail', rank: Rank.lasting, bad: true, says, more, subject: object(key), origin };
  };
  const [namespace = '', name] = routerOf(trip)?.comment?.split(/[/:]/) ?? [];
  if (name !== undefined && refusalOf(moment, diagnoseService(moment, { namespace, name })) === trip)
    return headline(
      `An endpoint of Service ${name} is refusing connections.`,
      `${PREFIX.services}${namespace}/${name}`,
    );
  const caller = world.processes.get(trip.from)?.state === 'running' ? podOfProcess(world, trip.from) : undefined;
  const attempts = recent.filter(({ from, dialled }) => from === trip.from && dialled === trip.dialled).slice(-2);
  if (caller === undefined || attempts.filter(neverOpened).length < 2) return undefined;
  return headline(`Pod ${nameIn(caller.pod)} failed to connect to ${trip.dialled}.`, PREFIX.pods + caller.pod);
}

/** A Ready Pod whose DNS lookups keep failing never gets as far as a connection. */
function ofLookups(moment: Moment): Headline | undefined {
  const { world, history, now } = moment;
  const lookup = history.lookups.items.at(-1);
  const caller = lookup && now - lookup.at < RECENT ? podOfProcess(world, lookup.source) : undefined;
  if (lookup === undefined || caller === undefined) return undefined;
  const key = PREFIX.pods + caller.pod;
  if (failingCallerOf(moment, readAs('pods', world.pods.get(key)))?.process !== lookup.source) return undefined;
  const says = `Pod ${nameIn(caller.pod)} keeps failing to resolve ${lookup.name}.`;
  const more = `Its last DNS lookup ${LOOKUP_RESULTS[lookup.result]}.`;
  return { topic: 'lookups-fail', rank: Rank.lasting, bad: true, says, more, subject: object(key) };
}
