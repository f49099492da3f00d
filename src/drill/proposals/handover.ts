// The remedies for requests that are lost while a Pod starts or stops.
import { at, list, num, strings } from '../../cli/kubectl/object.ts';
import { shellWord } from '../../lib/shell-word.ts';
import type { DrillWorkload } from '../application/application.ts';
import type { HookProblem } from '../causes/finding.ts';
import type { FieldChange } from './edit-document.ts';
import { POD_SPEC, type Remedy, type WorkloadContext } from './remedy.ts';

const CONTAINERS = [...POD_SPEC, 'containers'];
const GRACE_PERIOD = [...POD_SPEC, 'terminationGracePeriodSeconds'];
const SLEEP_SECONDS = 5;
const DEFAULT_GRACE_SECONDS = 30;

/** It only connects, because the drill cannot know a path of the real program. `refused`: a port that was closed. */
export function readinessProbe({ workload }: WorkloadContext, refused?: number, name = workload.container): Remedy {
  const containers = list(workload.object, ...CONTAINERS);
  const portsOf = (container: unknown) =>
    list(container, 'ports').flatMap((port) =>
      (port['protocol'] ?? 'TCP') === 'TCP' ? (num(port, 'containerPort') ?? []) : [],
    );
  const container =
    containers.find((container) => portsOf(container).some((port) => port === refused)) ??
    containers.find((container) => container['name'] === name);
  const port = refused ?? portsOf(container)[0];
  if (container === undefined || port === undefined || container['readinessProbe']) return undefined;
  const path = [...CONTAINERS, containers.indexOf(container), 'readinessProbe'];
  const isProxied = workload.proxy !== undefined && container['name'] === workload.container;
  return {
    title: 'a readiness probe',
    source: workload,
    changes: [{ path, value: { tcpSocket: { port }, periodSeconds: 5 } }],
    caution: isProxied ? `the probe will fail if container ${workload.container} listens only on localhost` : undefined,
  };
}

const graceOf = ({ object }: DrillWorkload): number => num(object, ...GRACE_PERIOD) ?? DEFAULT_GRACE_SECONDS;

/** A sleep counts against the grace period, so a chosen period grows by as much. */
function roomToSleep(workload: DrillWorkload): FieldChange[] {
  const grace = graceOf(workload);
  return grace === DEFAULT_GRACE_SECONDS ? [] : [{ path: GRACE_PERIOD, value: grace + SLEEP_SECONDS }];
}

/** A hook of another kind stays. */
export function preStopSleep({ workload }: WorkloadContext): Remedy {
  const sleeps = list(workload.object, ...CONTAINERS).flatMap((container, index): FieldChange[] => {
    const { name } = container;
    const serves = name === workload.container || name === workload.proxy || list(container, 'ports').length > 0;
    const hook = at(container, 'lifecycle', 'preStop');
    if (!serves || (hook && (num(hook, 'sleep', 'seconds') ?? Infinity) >= SLEEP_SECONDS)) return [];
    return [{ path: [...CONTAINERS, index, 'lifecycle', 'preStop', 'sleep', 'seconds'], value: SLEEP_SECONDS }];
  });
  if (sleeps.length === 0 && graceOf(workload) >= SLEEP_SECONDS) return undefined;
  const title = sleeps.length > 0 ? 'a preStop sleep' : 'a longer grace period';
  return { title, source: workload, changes: [...sleeps, ...roomToSleep(workload)] };
}

/** Makes the user's own hook wait first, after a run showed that it does not keep the port open. */
export function delayedHook({ workload }: WorkloadContext, name = workload.container, problem?: HookProblem): Remedy {
  const index = list(workload.object, ...CONTAINERS).findIndex((container) => container['name'] === name);
  const path = [...CONTAINERS, index, 'lifecycle', 'preStop'];
  const hook = at(workload.object, ...path);
  if (!hook || at(hook, 'sleep') || problem === 'cut-short') return undefined;
  const command = strings(hook, 'exec', 'command');
  if (command.length === 0)
    return {
      refusal: `its preStop hook is a request, so the app must delay the response by ${SLEEP_SECONDS} s itself`,
    };
  const remedy = (title: string, change: FieldChange, caution?: string): Remedy => ({
    title,
    source: workload,
    changes: [change, ...roomToSleep(workload)],
    caution,
  });

  const onlySleep = /^(?:\S*sh -\w*c )?["']?(?:\S*\/)?sleep ([\d.]+)s?["']?$/.exec(command.join(' ').trim());
  if (onlySleep) {
    // The API server rejects a sleep that outlasts the grace period.
    const seconds = Math.max(SLEEP_SECONDS, Math.min(Math.ceil(Number(onlySleep[1])), graceOf(workload)));
    return remedy('a working preStop sleep', { path: [...path, 'sleep'], value: { seconds }, replaces: 'exec' });
  }
  const title = 'a sleep at the start of the preStop hook';
  const sleep = `sleep ${SLEEP_SECONDS}`;
  const [program = '', flag = '', script] = command;
  if (script !== undefined && /(?:^|\/)(?:a|ba|da|z)?sh$/.test(program) && /^-\w*c$/.test(flag)) {
    if (script.startsWith(sleep)) return undefined;
    const value = `${sleep}${script.includes('\n') ? '\n' : '; '}${script}`;
    return remedy(title, { path: [...path, 'exec', 'command', 2], value });
  }
  // A whole command line in one word was meant for a shell.
  const line = command.length === 1 ? program : command.map(shellWord).join(' ');
  const change = { path: [...path, 'exec', 'command'], value: ['sh', '-c', `${sleep}; ${line}`] };
  return remedy(title, change, 'the preStop hook now needs sh and sleep, so check that the image has them');
}
