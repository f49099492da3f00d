// Hides one cause among harmless commands and faults, and holds the explanations against a proof.
import { Cluster, DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { topologyJson } from '../../cluster/topology.ts';
import { causeOf, restOf, sentences, type Moment } from '../../explain/headline/headline.ts';
import { freshAt, headlineOf } from '../../explain/headline/index.ts';
import { explain } from '../../explain/questions/index.ts';
import type { Origin } from '../../explain/questions/question.ts';
import { originOf } from '../../explain/questions/steps.ts';
import { must } from '../../lib/assert.ts';
import { RunObserver } from '../../observe/model/observer.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { workingPart } from '../../proof/command-line.ts';
import type { Effect } from '../../proof/effect.ts';
import { prove } from '../../proof/prove.ts';
import { symptomOf } from '../../proof/symptoms.ts';
import { SECOND } from '../../sim/env.ts';
import { createRandom } from '../../sim/random.ts';
import {
  CAUSE_KINDS,
  FRONT_URL,
  HARMLESS_COMMANDS,
  HARMLESS_FAULTS,
  HARMLESS_POD_FAULTS,
  POD_FAULT_KINDS,
  SCENE,
  type CauseKind,
} from './kinds.ts';

interface Reading {
  readonly headline: string;
  readonly why: string;
  /** The headline and Why? both name the hidden action. */
  readonly isNamed: boolean;
  /** The harmless actions that one of them names. */
  readonly blamed: readonly string[];
}

/** The status line is read every second. Once it has named the hidden action, it has to keep naming it. */
export interface Trial extends Reading {
  readonly kind: string;
  /** Runs again without the hidden action. True: the effect needs it. */
  readonly prove: () => Promise<boolean>;
}

interface TypedLine {
  readonly line: string;
  readonly at: number;
}

interface Script {
  readonly typed: readonly TypedLine[];
  readonly hidden: string;
  readonly harmless: readonly string[];
}

/**
 * The kinds take turns. The seed also chooses the harmless actions, their order, all pauses and the cluster's own seed.
 * `withPodFaults`: the harmless faults are on Pods, and the first kinds are too.
 */
export async function hideCause(seed: number, withPodFaults = false): Promise<Trial> {
  const kinds = Object.entries<CauseKind>({ ...(withPodFaults && POD_FAULT_KINDS), ...CAUSE_KINDS });
  const [kind, { lines, breaks }] = must(kinds[seed % kinds.length], 'a kind');
  const [hidden = ''] = lines;
  const random = createRandom(seed, 'hidden cause');
  const { world, history, cluster } = await sceneOf(seed);
  const [commands, faults] = [[...HARMLESS_COMMANDS], [...(withPodFaults ? HARMLESS_POD_FAULTS : HARMLESS_FAULTS)]];
  const harmless = [commands, commands, commands, commands, faults, faults].flatMap((pool) =>
    pool.splice(random.below(pool.length), 1),
  );
  const script = [...lines];
  for (const line of harmless) script.splice(random.below(script.length + 1), 0, line);
  const typed: TypedLine[] = [];
  for (const line of script) {
    typed.push({ line, at: cluster.now });
    await cluster.type(line, 10 * SECOND);
    await cluster.runFor(SECOND + random.below(3 * SECOND));
  }
  const readings: Reading[] = [];
  for (let left = 25 + random.below(30); left > 0; left--) {
    await cluster.runFor(SECOND);
    const moment = { world, history, now: cluster.now, epoch: DEFAULT_EPOCH, fresh: freshAt(1) };
    const hasEffect = left === 1 || readings.some(({ isNamed }) => isNamed);
    readings.push(read(moment, { typed, hidden, harmless }, hasEffect));
  }
  const diagnosed = readings.slice(readings.findIndex(({ isNamed }) => isNamed));

  const at = cluster.now;
  const pod = [...world.pods.values()].findLast(
    (one) => one.key.startsWith(`${PREFIX.pods}default/${breaks}-`) && symptomOf(world, one),
  );
  const effect: Effect =
    breaks === 'visits'
      ? { kind: 'visits', url: FRONT_URL, at }
      : { kind: 'symptom', key: pod?.key ?? `${PREFIX.deployments}default/${breaks}`, at };
  const { topology, kernel } = cluster;
  const run = {
    seed,
    epoch: DEFAULT_EPOCH,
    topology: topologyJson(topology),
    inputs: kernel.inputs,
    choices: kernel.choices.all(),
  };
  return {
    kind,
    ...must(
      readings.find(({ blamed }) => blamed.length > 0) ?? diagnosed.find(({ isNamed }) => !isNamed) ?? diagnosed.at(-1),
    ),
    prove: async () => (await prove(run, effect, { only: { at, command: hidden } })).needed.length === 1,
  };
}

function read(moment: Moment, { typed, hidden, harmless }: Script, hasEffect: boolean): Reading {
  const { world, history, now } = moment;
  const headline = headlineOf(moment);
  const why = headline.subject && explain(moment, headline.subject);
  // Piped manifests all have the same command, `kubectl apply -f -`, so the time tells them apart.
  const lineOf = (origin: Origin | undefined): string | undefined =>
    origin &&
    typed.findLast(
      ({ line, at }) => at <= origin.at && [origin.command, `fault ${origin.command}`].includes(workingPart(line)),
    )?.line;
  const named = [headline.origin, ...(why?.steps ?? []).map((step) => originOf(history, [step]))].map(lineOf);
  // This headline consists of the last fault, which is the only news until the hidden action has an effect.
  if (headline.topic === 'fault' && headline.bad && hasEffect)
    named.push(`fault ${[...world.faults.values()].at(-1)?.command}`);
  return {
    headline: sentences(headline.says, restOf(headline, now), causeOf(headline)),
    why: sentences(why?.says, ...(why?.details ?? [])),
    isNamed: [headline.origin, why?.origin].every((origin) => lineOf(origin) === hidden),
    blamed: harmless.filter((line) => named.includes(line)),
  };
}

export async function sceneOf(seed: number, lines = SCENE, workers = 3) {
  const observer = new RunObserver();
  const topology = { controlPlanes: 1, workers };
  const cluster = new Cluster({ seed, topology, onTrace: (events) => events.forEach((event) => observer.see(event)) });
  await cluster.boot();
  await cluster.type('kubectl rollout status deployment/coredns -n kube-system');
  for (const line of lines) await cluster.type(line);
  await cluster.runFor(5 * SECOND);
  return { world: observer.world, history: observer.history, cluster };
}
