// Finds the records that the tour's slides are about.
import { outcomeOf } from '../../api/visitors.ts';
import type { Inside } from '../../observe/model/cutaways.ts';
import type { FollowStep, Highlight } from '../../observe/model/follow-step.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { processOf } from '../../observe/model/leaders.ts';
import { podsOf, type PodView } from '../../observe/model/pods.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import type { Micros } from '../../sim/env.ts';
import { chainOfCommand, commandText } from '../follow/follow.ts';
import type { Records, Step, Story } from '../inside/parts/story.ts';
import { ranked } from '../inside/scheduler/nodes.ts';
import type { Slide } from './stop.ts';

export const APPLY = 'kubectl apply -f tour.yaml';

export function spotlight({ world }: Records, ...programs: string[]): Highlight {
  const actors = [...world.machines.keys()].flatMap((host) =>
    programs.flatMap((program) => (processOf(world, host, program) ? { host, program } : [])),
  );
  return { actors, arrows: [] };
}

export const spotlightPods = (pods: readonly PodView[]): Highlight => ({
  actors: pods.map(({ node, uid }) => ({ host: node, pod: uid })),
  arrows: [],
});

export const runningShopPods = ({ world }: Records): PodView[] =>
  podsOf(world).filter(({ owner, shape }) => owner === 'shop' && shape === 'running');

export function shopAddress({ world }: Records): string | undefined {
  const { status } = readAs('services', world.objects.get(`${PREFIX.services}default/shop`));
  return status?.loadBalancer?.ingress?.[0]?.ip;
}

/** The step of "Follow my command" for the tour's manifest whose key begins like this. */
export function applyStep(facts: Records, key: string): FollowStep | undefined {
  const command = facts.history.chains.list.find((chain) => commandText(chain) === APPLY);
  return chainOfCommand(facts, command?.id).steps.find((step) => step.key.startsWith(key));
}

/** The Pod whose node won by the most points, because a tie teaches nothing about scoring. */
export function clearestPlacement(facts: Records): PodView | undefined {
  const leadOf = ({ uid }: PodView): number => {
    const [winner, second] = facts.history.schedules.get(uid)?.slice(-1).flatMap(ranked) ?? [];
    return (winner?.total ?? 0) - (second?.total ?? Infinity);
  };
  return runningShopPods(facts).sort((a, b) => leadOf(b) - leadOf(a))[0];
}

export const deadWorker = ({ world }: Records): string | undefined =>
  [...world.machines.values()].find(({ name, state }) => state === 'off' && !world.members.has(name))?.name;

export const lastFaultAt = ({ history }: Records): Micros => history.faults.items.at(-1)?.at ?? Infinity;

/** The requests that failed or were slow. */
export const troubledVisits = ({ history }: Records): VisitRecord[] =>
  history.answers.items.filter((visit) => outcomeOf(visit) !== 'served');

/** A slide for each step of a cutaway that gets a caption. */
export function cutawaySlides<S extends Step>(
  facts: Records,
  inside: Inside | undefined,
  storyOf: (records: Records, subject: string | undefined) => Story<S>,
  captionOf: (step: S, index: number) => string | undefined,
): Slide[] {
  const story = inside && storyOf(facts, inside.subject);
  if (inside === undefined || story?.subject === undefined) return [];
  return story.steps.flatMap((step, index) => {
    const text = captionOf(step, index);
    return text === undefined ? [] : { text, inside: { ...inside, step: index, isSlide: true } };
  });
}
