// Finds the records that the tour's slides are about.
import { recordSubject, type Inside } from '../../observe/model/cutaways.ts';
import type { Actor, FollowStep, Highlight } from '../../observe/model/follow-step.ts';
import { processOf } from '../../observe/model/leaders.ts';
import { podsOf, type PodView } from '../../observe/model/pods.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import type { Micros } from '../../sim/env.ts';
import { chainOfCommand, commandText } from '../follow/follow.ts';
import { chainOfRequest } from '../follow/request-chain.ts';
import type { Facts } from './stop.ts';

export const APPLY = 'kubectl apply -f tour.yaml';

export const spotlight = (actors: readonly Actor[]): Highlight => ({ actors, arrows: [] });

export const replicasOf = ({ world }: Facts, ...programs: string[]): Actor[] =>
  [...world.machines.keys()].flatMap((host) =>
    programs.flatMap((program) => (processOf(world, host, program) ? { host, program } : [])),
  );

export const podActors = (pods: readonly PodView[]): Actor[] => pods.map(({ node, uid }) => ({ host: node, pod: uid }));

export const addOnPods = ({ world }: Facts): PodView[] =>
  podsOf(world).filter(({ owner }) => ['coredns', 'kindnet', 'metrics-server'].includes(owner));

export const runningShopPods = ({ world }: Facts): PodView[] =>
  podsOf(world).filter(({ owner, shape }) => owner === 'shop' && shape === 'running');

export function shopAddress({ world }: Facts): string | undefined {
  const { status } = readAs('services', world.objects.get(`${PREFIX.services}default/shop`));
  return status?.loadBalancer?.ingress?.[0]?.ip;
}

/** The step of "Follow my command" for the tour's manifest whose key begins like this. */
export function applyStep(facts: Facts, key: string): FollowStep | undefined {
  const command = facts.history.chains.list.find((chain) => commandText(chain) === APPLY);
  return chainOfCommand(facts, command?.id).steps.find((step) => step.key.startsWith(key));
}

export const lastFaultAt = ({ history }: Facts): Micros => history.faults.items.at(-1)?.at ?? Infinity;

/** The controller's latest pass with an action that mentions `word`. */
export function passOf({ history }: Facts, controller: string, word: string, since: Micros = 0): Inside | undefined {
  const pass = history.reconciles
    .get(controller)
    ?.findLast(
      ({ at, error, detail }) => at >= since && !error && detail?.actions.first.some((text) => text.includes(word)),
    );
  return pass && { view: 'controllers', subject: recordSubject(pass) };
}

/** The last step of a request, if it succeeded. */
export function servedStep(facts: Facts, id: string | undefined): FollowStep | undefined {
  const step = chainOfRequest(facts, id).steps.at(-1);
  return step?.bad === false ? step : undefined;
}

export const servedVisit = (facts: Facts, since: Micros = 0): FollowStep | undefined =>
  servedStep(facts, facts.history.answers.items.findLast(({ at }) => at >= since)?.cause);
