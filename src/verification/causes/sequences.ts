// Generates sequences of faults, and holds every fault that an answer names against a replay without it.
import { resultOf, SLOW_AFTER } from '../../api/visitors.ts';
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { topologyJson } from '../../cluster/topology.ts';
import { attributeAll } from '../../explain/causes/attribution.ts';
import { causeOf, restOf, sentences, type Moment } from '../../explain/headline/headline.ts';
import { freshAt, headlineOf } from '../../explain/headline/index.ts';
import { recentVisits } from '../../explain/headline/visits.ts';
import { explain } from '../../explain/questions/index.ts';
import { must } from '../../lib/assert.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import type { FaultSpan } from '../../observe/model/spans.ts';
import { sentAt } from '../../observe/model/visits.ts';
import { actionsOf, inputsWithout, positionOf } from '../../proof/actions.ts';
import type { Probe } from '../../proof/probes.ts';
import { replayWith, type ProvedRun } from '../../proof/replay.ts';
import { SECOND, type Micros, type Random } from '../../sim/env.ts';
import { createRandom } from '../../sim/random.ts';
import { sceneOf } from './hidden-cause.ts';
import { BLOG_FAULTS, BLOG_SCENE, BYSTANDER_FAULTS, FRONT_FAULTS, PARTIAL_FAULTS, SCENE } from './kinds.ts';

export interface SequenceTrial {
  readonly kind: string;
  readonly script: readonly string[];
  /** Answers that name a fault, although their requests fare the same without it. */
  readonly falseClaims: readonly string[];
  /** Faults whose removal saves requests, but which no answer names. */
  readonly unnamed: readonly string[];
  /** The failed or slow requests, and how many of them are traced to a fault. */
  readonly harmed: number;
  readonly traced: number;
}

/** A fault command, and the seconds until the next. */
type Script = readonly (readonly [command: string, seconds: number])[];

const pick = (random: Random, pool: readonly string[]): string => must(pool[random.below(pool.length)]);

const SEQUENCES: Readonly<Record<string, (random: Random) => Script>> = {
  'healed, then another': (random) => [
    [pick(random, random.chance(2, 3) ? [...FRONT_FAULTS, ...PARTIAL_FAULTS] : BYSTANDER_FAULTS), 8 + random.below(10)],
    ['heal all', 1 + random.below(12)],
    [pick(random, [...FRONT_FAULTS, ...BLOG_FAULTS, ...BYSTANDER_FAULTS]), 20],
  ],
  // The two harm different paths. If each were enough for the same failure, removing either would change nothing.
  'two at once': (random) => {
    const pair = [pick(random, FRONT_FAULTS), pick(random, [...BLOG_FAULTS, ...BYSTANDER_FAULTS])];
    const [first = '', second = ''] = random.chance(1, 2) ? pair : pair.toReversed();
    return [
      [first, 1 + random.below(4)],
      [second, 20],
      ['heal all', 12],
    ];
  },
  partial: (random) => [
    [pick(random, BYSTANDER_FAULTS), 1 + random.below(4)],
    [pick(random, PARTIAL_FAULTS), 25],
    ['heal all', 12],
  ],
};

/** An answer says that a fault harmed at least one of these requests. */
interface Claim {
  readonly text: string;
  readonly fault: FaultSpan;
  readonly visits: readonly VisitRecord[];
}

/** The kinds take turns. The seed also chooses the faults, all pauses and the cluster's own seed. */
export async function runSequence(seed: number): Promise<SequenceTrial> {
  const kinds = Object.entries(SEQUENCES);
  const [kind, scriptOf] = must(kinds[seed % kinds.length]);
  const script = scriptOf(createRandom(seed, 'sequence'));
  const { world, history, cluster } = await sceneOf(seed, [...BLOG_SCENE, ...SCENE], 4);
  const momentOf = (): Moment => ({ world, history, now: cluster.now, epoch: DEFAULT_EPOCH, fresh: freshAt(1) });
  const start = cluster.now;
  const claims: Claim[] = [];
  for (const [command, seconds] of script) {
    cluster.fault(command);
    for (let left = seconds; left > 0; left--) {
      await cluster.runFor(SECOND);
      claims.push(...claimsOfStatusLine(momentOf()));
    }
  }
  const harmed = history.answers.items.filter((visit) => visit.at > start && isHarmed(visit));
  // The opening's answer, the monkey's summary and a mystery's evidence count these.
  const traced = [...attributeAll(momentOf(), harmed)].flatMap(([visit, { fault }]) =>
    fault ? { text: `${visit.url} was ${resultOf(visit)} at ${visit.at / SECOND} s`, fault, visits: [visit] } : [],
  );

  const { topology, kernel } = cluster;
  const run = {
    seed,
    epoch: DEFAULT_EPOCH,
    topology: topologyJson(topology),
    inputs: kernel.inputs,
    choices: kernel.choices.all(),
  };
  const [falseClaims, unnamed]: [string[], string[]] = [[], []];
  for (const fault of history.faults.items) {
    const replayed = await visitsWithout(run, fault, cluster.now + 10 * SECOND);
    const changes = (visit: VisitRecord): boolean => faresDifferently(visit, replayed);
    const own = [...claims, ...traced].filter((claim) => claim.fault.id === fault.id);
    falseClaims.push(
      ...own.filter(({ visits }) => !visits.some(changes)).map(({ text }) => `${fault.command}: ${text}`),
    );
    if (own.length === 0 && harmed.filter(changes).length > MAX_BY_CHANCE) unnamed.push(fault.command);
  }
  return {
    kind,
    script: script.map(([command]) => command),
    falseClaims,
    unnamed,
    harmed: harmed.length,
    traced: traced.length,
  };
}

/** Without a harmless fault, another one that takes a share of the traffic may hit slightly different requests. */
const MAX_BY_CHANCE = 2;

const isHarmed = (visit: VisitRecord): boolean => resultOf(visit) !== 'served';

/** The status line and its Why?, if they name a fault in connection with requests. */
function claimsOfStatusLine(moment: Moment): Claim[] {
  const headline = headlineOf(moment);
  const { subject, topic } = headline;
  // It reports a Pod's own connections, which fail before the visitors' requests behind them time out.
  if (topic === 'connections-fail') return [];
  const text = sentences(headline.says, restOf(headline, moment.now), causeOf(headline));
  const recent = recentVisits(moment).filter(isHarmed);
  const isAboutRequest = subject?.kind === 'request';
  // A headline about something else makes a claim about requests if it would read differently without them.
  const alone = headlineOf({ ...moment, omitsVisits: true });
  if (!isAboutRequest && (recent.length === 0 || alone.more === headline.more)) return [];
  const visits = isAboutRequest ? moment.history.answers.items.filter(({ cause }) => cause === subject.id) : recent;
  const origins = [headline.origin, isAboutRequest ? explain(moment, subject)?.origin : undefined];
  return moment.history.faults.items
    .filter(({ at }) => origins.some((origin) => origin?.at === at))
    .map((fault) => ({ text, fault, visits }));
}

async function visitsWithout(run: ProvedRun, fault: FaultSpan, until: Micros): Promise<VisitRecord[]> {
  const actions = actionsOf(run.inputs);
  const { inputs } = must(actions[positionOf(fault, actions) ?? -1], 'the action of the fault');
  const visits: VisitRecord[] = [];
  const probe: Probe = {
    reads: ['internet'],
    see(event) {
      if (event.kind === 'note' && event.note.type === 'internet') visits.push({ ...event.note, at: event.at });
    },
  };
  // The heal stays, because it may also end the other fault.
  const kept = inputsWithout(run.inputs, inputs.slice(0, 1));
  return replayWith(
    { ...run, inputs: kept },
    () => [probe],
    (now) => (now >= until ? visits : undefined),
  );
}

/** Visitors send their requests at the same times in every replay. */
function faresDifferently(visit: VisitRecord, replayed: readonly VisitRecord[]): boolean {
  const isTwin = (other: VisitRecord): boolean =>
    other.url === visit.url && Math.abs(sentAt(other) - sentAt(visit)) < SECOND / 10;
  const twin = must(replayed.find(isTwin), 'the same request in the replay');
  return (
    twin.status !== visit.status ||
    resultOf(twin) !== resultOf(visit) ||
    Math.abs(twin.took - visit.took) > SLOW_AFTER / 2
  );
}
