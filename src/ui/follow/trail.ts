// A command's trail is the short form of Follow my command. Each component gets one stop, however many Pods the command affects.
import { SECOND, type Micros } from '../../sim/env.ts';
import type { CommandChain } from '../../observe/model/command-chains.ts';
import type { Arrow, FollowStep } from '../../observe/model/follow-step.ts';
import type { Model } from '../stores/trace-store.ts';
import { chainOfCommand } from './follow.ts';
import { firstScheduledPod, kubeletSteps } from './pod-steps.ts';

export interface TrailStop {
  readonly number: number;
  readonly host: string;
  /** Undefined: the client that sent the request. */
  readonly program: string | undefined;
  readonly did: string;
  readonly isBad: boolean;
  readonly arrows: readonly Arrow[];
}

/** The trail stays this long after its last stop. */
const SHOWN_FOR = 8 * SECOND;
/** Later effects, such as the rest of a rollout, add no stops. */
const MAX_LENGTH = 5 * SECOND;
/** Marking more kubelets would crowd the map of a large cluster. */
const MAX_KUBELETS = 10;

/** A command such as `kubectl edit` can run for minutes before it writes. */
const startOf = ({ writes, at }: CommandChain): Micros => writes[0]?.at ?? at;

/** The newest command at that time, if it can still have a trail. */
export function trailedCommand({ history }: Pick<Model, 'history'>, now: Micros): CommandChain | undefined {
  const command = history.chains.list.findLast(({ at }) => at <= now);
  return command && now < startOf(command) + MAX_LENGTH + SHOWN_FOR ? command : undefined;
}

export function trailOf(model: Pick<Model, 'world' | 'history' | 'journal'>, now: Micros): TrailStop[] {
  const command = trailedCommand(model, now);
  if (command === undefined) return [];
  const until = Math.min(now, startOf(command) + MAX_LENGTH);
  const byProgram = new Map<string | undefined, FollowStep>();
  for (const step of chainOfCommand(model, command.id, firstScheduledPod).steps) {
    const program = step.actors[0]?.program;
    if (step.did === undefined || step.at > until) continue;
    const earlier = byProgram.get(program);
    // Creating a Pod says more than the ReplicaSet before it, and starting its replacement says more than stopping a Pod.
    const saysMore = step.key === 'start' || (earlier?.pod === undefined && step.pod !== undefined);
    if (earlier === undefined || saysMore) byProgram.set(program, step);
  }
  const steps = [...byProgram.values()].sort((a, b) => a.at - b.at);
  // A command that never called the API itself, such as ssh, has no beginning to show.
  if (steps[0]?.part !== 'kubectl' || now > (steps.at(-1)?.at ?? 0) + SHOWN_FOR) return [];
  const called = steps.flatMap(({ arrows = [] }) => arrows).find(({ to }) => to.program === 'etcd')?.to;
  return steps.flatMap((step, index) =>
    parallelSteps(command, step, until).map(({ part, actors, did = '', bad, arrows = [] }) => {
      const { host = '', program } = (part === 'etcd' ? called : undefined) ?? actors[0] ?? {};
      return { number: index + 1, host, program, did, isBad: bad === true, arrows };
    }),
  );
}

/** Kubelets start their Pods independently, so they share one number. Any other step stands alone. */
function parallelSteps(command: CommandChain, step: FollowStep, until: Micros): FollowStep[] {
  const starts = step.key === 'start' ? kubeletSteps(command, until, MAX_KUBELETS) : [];
  return starts.length > 0 ? starts : [step];
}
