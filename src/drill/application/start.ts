import { isPodActive, isPodReady } from '../../api/pods.ts';
import { keyOf, KINDS } from '../../api/scheme.ts';
import type { Pod } from '../../api/types.gen.ts';
import { num } from '../../cli/kubectl/object.ts';
import { emitYaml } from '../../lib/yaml/index.ts';
import { answerOfPod } from '../../explain/answers/pod.ts';
import { answerOfWorkload } from '../../explain/answers/workload.ts';
import { must } from '../../lib/assert.ts';
import { failingContainerOf } from '../../observe/diagnosis/failing-container.ts';
import { logExcerptOf } from '../../observe/diagnosis/log-excerpt.ts';
import { diagnosePod } from '../../observe/diagnosis/pod.ts';
import { statusesOf } from '../../observe/diagnosis/pod-report.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { membersOf } from '../../observe/selectors/members.ts';
import { listed } from '../../observe/selectors/words.ts';
import { objectOf, readAs } from '../../observe/store/stored.ts';
import { NOT_RUN } from '../../oci/stand-in-notice.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import { parseDuration } from '../../lib/duration.ts';
import { parseTime } from '../../lib/time.ts';
import type { DrillRun } from '../drill-run.ts';
import type { Application, DrillWorkload } from './application.ts';
import { objectText } from './assumptions.ts';
import { fieldPathOf } from './fields.ts';
import { locate, locationText } from './locations.ts';

const STARTUP_TIMEOUT = 30 * MINUTE;
/** The time without a further Ready pod, beyond the delays that the manifests and the drill file ask for. */
const PROGRESS_TIMEOUT = 90 * SECOND;
const MAX_ERROR_LINES = 3;
const SETTLING = 3 * SECOND;
const MANIFEST = 'drill-application.yaml';

/** Applies the application and waits for all its pods. Returns the reason if it does not start. */
export async function startApplication(run: DrillRun, application: Application): Promise<string | undefined> {
  const { standIns, applied, workloads } = application;
  for (const [index, image] of standIns.entries()) await run.save(`drill-image-${index}.yaml`, emitYaml(image));
  await run.must('for file in drill-image-*.yaml; do docker push $file; done');
  await run.save(MANIFEST, applied.map((object) => emitYaml(object)).join('---\n'));
  const { status, output } = await run.type(`kubectl apply -f ${MANIFEST} > /dev/null`, STARTUP_TIMEOUT);
  if (status !== 0) {
    const lines = output
      .trim()
      .split('\n')
      .filter((line) => !line.startsWith('Warning:'));
    return `The API server rejected the manifests. ${lines
      .slice(0, MAX_ERROR_LINES)
      .map((line) => withLocation(application, line))
      .join(' ')
      .replaceAll(`error when creating "${MANIFEST}": `, '')}`;
  }

  const { world, epoch } = run.model;
  const startups = new Map(standIns.map(({ image, startup }) => [image, parseDuration(startup)]));
  // Without a readiness probe, a pod is Ready before its program listens or crashes.
  const hasSettled = (stored: StoredObject): boolean => {
    const pod = objectOf(stored) as Pod;
    // The workload's status still counts a Pod for a moment after it has crashed.
    if (isPodActive(pod) && !isPodReady(pod)) return false;
    return statusesOf(pod).every(({ image, state }) => {
      const since = parseTime(state?.running?.startedAt ?? '') ?? 0;
      return epoch + run.now >= since + (startups.get(image) ?? 0) + SETTLING;
    });
  };
  const waiting = () =>
    workloads.filter((workload) => !hasStarted(world, workload) || !podsOf(world, workload).every(hasSettled));
  const readyPods = () =>
    workloads.flatMap((workload) => podsOf(world, workload)).filter((pod) => isPodReady(objectOf(pod) as Pod)).length;
  const progressTimeout = PROGRESS_TIMEOUT + longestDelay(application);
  const end = run.now + STARTUP_TIMEOUT;
  let lastReadyCount = 0;
  const hasProgressed = () => readyPods() > lastReadyCount || waiting().length === 0;
  while (waiting().length > 0) {
    const timeout = Math.min(progressTimeout, end - run.now);
    if (!(await run.until(hasProgressed, timeout))) break;
    lastReadyCount = readyPods();
  }
  const [first, ...others] = waiting();
  if (first === undefined) return undefined;
  const { file, line } = locate(application.files, first);
  const more = others.length === 0 ? '' : ` Also not ready: ${listed(others.map(objectText))}.`;
  return `${objectText(first)} (${file}:${line}) did not start. ${reasonOf(run, first)}${more}`;
}

function withLocation({ files, objects }: Application, error: string): string {
  const [, kind, name, field = ''] = /(\w+)[\w.]* "([^"]+)" is invalid: ?\[?([^:\s]*)/.exec(error) ?? [];
  const source = objects.find((object) => object.kind === kind && object.name === name);
  return source ? `${locationText(locate(files, source, fieldPathOf(field)))}: ${error}` : error;
}

function longestDelay({ applied, standIns }: Application): Micros {
  const delays = [...JSON.stringify(applied).matchAll(/"(?:initialDelay|period|minReady)Seconds":(\d+)/g)];
  const seconds = Math.max(0, ...delays.map(([, number]) => Number(number)));
  // A readiness probe can wait after a startup probe.
  return 2 * seconds * SECOND + Math.max(...standIns.map(({ startup }) => parseDuration(startup)));
}

function storedOf(world: World, { kind, namespace, name }: DrillWorkload): StoredObject | undefined {
  return world.objects.get(
    keyOf(
      must(
        KINDS.find((known) => known.kind === kind),
        'a workload has a built-in kind',
      ),
      namespace,
      name,
    ),
  );
}

function podsOf(world: World, workload: DrillWorkload): StoredObject[] {
  const stored = storedOf(world, workload);
  if (stored === undefined) return [];
  return workload.kind === 'Pod'
    ? [stored]
    : membersOf(world, stored.key).flatMap(({ key }) => world.pods.get(key) ?? []);
}

function hasStarted(world: World, workload: DrillWorkload): boolean {
  const object = objectOf(storedOf(world, workload));
  if (workload.kind === 'Pod') return isPodReady(object as Pod);
  const wanted = num(object, 'status', 'desiredNumberScheduled') ?? num(object, 'spec', 'replicas') ?? 1;
  const available = num(object, 'status', 'numberAvailable') ?? num(object, 'status', 'availableReplicas') ?? 0;
  return num(object, 'status', 'observedGeneration') !== undefined && available >= wanted;
}

function reasonOf({ model: { world, history, epoch } }: DrillRun, workload: DrillWorkload): string {
  const stored = storedOf(world, workload);
  if (stored === undefined) return 'It was deleted from the cluster.';
  const pod = podsOf(world, workload).find((pod) => !isPodReady(objectOf(pod) as Pod));
  const { says, details = [] } = pod
    ? answerOfPod(world, history, pod, epoch)
    : answerOfWorkload(world, history, stored, epoch);
  const object = readAs('pods', pod);
  const container = failingContainerOf(
    { world, history },
    object,
    diagnosePod(world, object, epoch + world.now),
    epoch,
  );
  const log = container?.hasEnded === true ? logExcerptOf(history, container.process, 0, container.to).lines : [];
  const hasRun = statusesOf(object).some(({ containerID }) => containerID !== undefined);
  return [
    pod ? `Pod ${objectOf(pod).metadata?.name}: ${says}` : says,
    ...details,
    ...log
      .slice(-1)
      .filter((line) => !line.includes(NOT_RUN))
      .map((line) => `Last log line: ${line}`),
    ...(hasRun && !workload.standIn
      ? ['Its image runs as a built-in model. To replace it, set "run: stand-in" in a drill file']
      : []),
  ]
    .map((text) => text.trim().replace(/\.?$/, '.'))
    .join(' ');
}
