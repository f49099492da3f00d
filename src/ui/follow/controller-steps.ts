// The decisions of controllers that followed from a command.
import { isPodActor } from '../../sim/action.ts';
import { MAX_RECORDS, type CommandChain, type Write } from '../../observe/model/command-chains.ts';
import { parseObject } from '../../observe/store/stored.ts';
import { uidOf } from '../../observe/model/writes.ts';
import { changeText } from '../../observe/selectors/change-text.ts';
import { isDecision } from '../../explain/why.ts';
import { objectText, type FollowStep } from '../../observe/model/follow-step.ts';

/** The older format repeats the EndpointSlices, and a revision repeats its template. */
const REPEATS = ['Endpoints', 'ControllerRevision'];
/** The pod's own steps tell what these do. */
const NO_CONTROLLERS = ['kubelet', 'scheduler'];

/** One step for all writes that a controller did in the same way. `pods`: the uids of the pods that the chain follows. */
export function controllerSteps(command: CommandChain, pods: readonly string[]): FollowStep[] {
  const groups = new Map<string, Write[]>();
  for (const write of command.writes) {
    const action = command.causes.get(write.cause ?? '')?.action;
    if (action?.by !== 'component' || NO_CONTROLLERS.includes(action.component) || REPEATS.includes(action.kind))
      continue;
    if (parseObject(write.value ?? write.before, write.key).kind !== action.kind) continue;
    if (action.kind !== 'EndpointSlice' && !isDecision(write)) continue;
    const key = `${action.component} ${verbOf(write)} ${action.kind}`;
    groups.set(key, [...(groups.get(key) ?? []), write]);
  }
  return [...groups].flatMap(([key, writes]) => {
    const write = writes.find((one) => pods.includes(uidOf(one))) ?? writes[0];
    const cause = command.causes.get(write?.cause ?? '');
    if (write === undefined || cause?.action.by !== 'component') return [];
    const { component, host, kind } = cause.action;
    const others = new Set(writes.map(uidOf)).size - 1;
    const more = others === 0 ? '' : ` and ${command.writes.length >= MAX_RECORDS ? 'at least ' : ''}${others} more`;
    const change = verbOf(write).startsWith('changes') ? changeText(write) : undefined;
    const does = `${verbOf(write).split(':')[0] ?? ''} ${objectText(write)}${change === undefined ? more : ` (${change})`}`;
    const program = component.endsWith('-controller') ? 'kube-controller-manager' : component;
    const actors = [isPodActor(component) ? { host } : { host, program }];
    const step = { key, at: write.at, part: 'controller', actors, lines: [wayOfWrite(command, write)] } as const;
    return [
      {
        ...step,
        says: `The ${component} on ${host} reacts: it ${does}.`,
        ...(kind === 'Pod' ? { pod: uidOf(write) } : {}),
      },
    ];
  });
}

/** A rollout scales one ReplicaSet up and another one down: these are two steps. */
function verbOf(write: Write): string {
  if (write.created) return 'creates';
  const change = changeText(write) ?? '';
  if (write.value === undefined || change.includes('marked for deletion')) return 'deletes';
  const [, from, to] = /replicas (\d+) → (\d+)/.exec(change) ?? [];
  return Number(to) < Number(from) ? 'changes: down' : 'changes';
}

/** The machines from the writing component to the API server that stored the write. */
export function wayOfWrite({ calls, servers }: CommandChain, { cause = '' }: Write): string[] {
  const path =
    calls.find((call) => call.cause === cause && call.protocol !== 'cri' && call.label?.shape === 'request')?.path ??
    [];
  const server = servers.get(cause);
  return path.length === 0 || server === undefined || path.at(-1) === server ? [...path] : [...path, server];
}
