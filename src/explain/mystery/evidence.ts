// What a student could have seen of a mystery's fault. Every clue is measured in the run.
import { isAnswered } from '../../api/visitors.ts';
import { hitsOfFault } from '../../observe/model/fault-hits.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { between } from '../../observe/model/ring.ts';
import type { FaultSpan } from '../../observe/model/spans.ts';
import { directoryOf } from '../../observe/selectors/directory.ts';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import { span } from '../../observe/selectors/time-text.ts';
import { percentile } from '../../observe/selectors/visit-figures.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import type { DirectoryEntry } from '../../sim/directory.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { podsOf, targetName, type PodTarget } from '../../sim/faults/pod-target.ts';
import { healthySince, podRunning, type Records } from './traffic.ts';

export interface Clue {
  readonly text: string;
  /** It shows the clue while the fault lasts. */
  readonly command?: string;
}

interface Case extends Records {
  readonly fault: FaultSpan;
  readonly target: PodTarget;
  readonly pods: readonly DirectoryEntry[];
  readonly from: Micros;
  readonly to: Micros;
}

const NOTICEABLE: Micros = SECOND / 5;
const MAX_URLS = 3;
const MAX_LINE = 160;

export function evidenceOf({ world, history }: Records, fault: FaultSpan): Clue[] {
  if (fault.scope === undefined) return [];
  const { target } = fault.scope;
  const pods = podsOf(directoryOf(world), target);
  const facts = { world, history, fault, target, pods, from: fault.at, to: fault.until ?? world.now };
  return [visitClues, logClues, networkClues, usageClues, killClues, probeClues].flatMap((read) => read(facts));
}

const inNamespace = ({ namespace }: PodTarget): string => (namespace === 'default' ? '' : ` -n ${namespace}`);

function visitClues({ history, from, to }: Case): Clue[] {
  const before = between(history.answers, healthySince(history, from), from).filter(isAnswered);
  const during = between(history.answers, from, to).filter(({ at, took }) => at - took >= from);
  const urls = [...new Set(during.map(({ url }) => url))].sort().slice(0, MAX_URLS);
  return urls.map((url) => {
    const to = (visit: VisitRecord): boolean => visit.url === url;
    return { text: visitsText(url, before.filter(to), during.filter(to)), command: `time curl -i -m 5 ${url}` };
  });
}

function visitsText(url: string, before: readonly VisitRecord[], during: readonly VisitRecord[]): string {
  const share = (some: readonly VisitRecord[]): string =>
    `${some.length} of ${counted(during.length, 'request')} to ${url}`;
  const failed = during.filter((visit) => !isAnswered(visit));
  const results = listed([...new Set(failed.map(({ status }) => String(status ?? 'no response')))]);
  if (failed.length > 0) return `${share(failed)} failed (${results}) after about ${span(percentile(failed, 0.5))}.`;
  if (before.length === 0) return `${share(during)} succeeded, in about ${span(percentile(during, 0.5))}.`;
  const usual = percentile(before, 0.5);
  const slow = during.filter(({ took }) => took > usual + NOTICEABLE);
  if (slow.length > 0) return `${share(slow)} took about ${span(percentile(slow, 0.5))}, up from ${span(usual)}.`;
  return `Requests to ${url} kept their status and their speed.`;
}

/** The most frequent log line of a kind that no application wrote just before the fault. */
function logClues({ world, history, from, to }: Case): Clue[] {
  const shapeOf = (line: string): string => line.replace(/\d+/g, '0');
  const known = new Set<string>();
  const found: { readonly pod: DirectoryEntry; readonly line: string }[] = [];
  for (const [process, output] of history.outputs) {
    const pod = podRunning(world, process);
    if (pod === undefined || isSystem(pod.namespace)) continue;
    for (const { at, text } of between(output, healthySince(history, from), to))
      for (const line of text.split('\n').filter((each) => each.trim() !== '')) {
        if (at >= from) found.push({ pod, line });
        else known.add(shapeOf(line));
      }
  }
  const counts = new Map<string, number>();
  for (const shape of found.map(({ line }) => shapeOf(line)))
    if (!known.has(shape)) counts.set(shape, (counts.get(shape) ?? 0) + 1);
  const most = Math.max(1, ...counts.values());
  const last = found.findLast(({ line }) => counts.get(shapeOf(line)) === most);
  if (last === undefined) return [];
  const command = `kubectl logs ${last.pod.name}${inNamespace(last.pod)} --tail=10`;
  return [{ text: `${last.pod.name} began to log “${last.line.slice(0, MAX_LINE)}”.`, command }];
}

function networkClues(facts: Case): Clue[] {
  const { world, history, fault, target } = facts;
  const { count, last } = hitsOfFault(history, fault.id);
  if (last === undefined) return [];
  const name = targetName(target);
  const route = `${fault.scope?.caller ? `from ${targetName(fault.scope.caller)} ` : ''}to ${name}`;
  const service = readAs('services', world.objects.get(`${PREFIX.services}${target.namespace}/${name}`));
  const [host, port] = [`${name}.${target.namespace}`, service.spec?.ports?.[0]?.port];
  const connect = port !== undefined && `time nc -zv -w 3 ${host} ${port}`;
  const clues = {
    delay: [`${counted(count, 'packet')} ${route} arrived ${span(last.delay ?? 0)} late.`, connect],
    drop: [`${counted(count, 'packet')} ${route} never arrived.`, connect],
    'dns-error': [
      `${counted(count, 'DNS lookup')} ${target.kind === 'Service' ? 'of' : 'by'} ${name} failed.`,
      'nslookup kubernetes.default.svc.cluster.local',
    ],
    'http-error': [
      `${counted(count, 'request')} ${route} got status ${last.status}.`,
      port !== undefined && `for i in $(seq 8); do wget -qO /dev/null ${host}:${port}; done`,
    ],
  } as const;
  const [text, test] = clues[last.effect];
  return [{ text, ...(test && { command: `${testPod(facts, last.effect === 'dns-error')} sh -c '${test}'` }) }];
}

/** A fault on a caller spares other Pods. A debug container shares the caller's network, even if its image has no tools. */
function testPod({ world, fault, target }: Case, isCaller: boolean): string {
  const caller = fault.scope?.caller ?? (isCaller ? target : undefined);
  const [pod] = caller ? podsOf(directoryOf(world), caller) : [];
  return pod === undefined
    ? 'kubectl run test --rm -qi --restart=Never --image=busybox --'
    : `kubectl debug ${pod.name}${inNamespace(pod)} -qi --profile=general --image=busybox --`;
}

function usageClues({ world, history, fault, target, pods, from, to }: Case): Clue[] {
  if (fault.fault !== 'memory-leak' && fault.fault !== 'slow') return [];
  const field = fault.fault === 'slow' ? 'cpu' : 'memory';
  let peak = 0;
  for (const { host, groups } of between(history.loads, from, to))
    for (const [id, load] of Object.entries(groups))
      if (pods.some((pod) => pod === podRunning(world, `${host}/${id}`))) peak = Math.max(peak, load?.[field] ?? 0);
  const amount = field === 'cpu' ? `${peak}m of CPU` : `${Math.round(peak / 2 ** 20)}Mi of memory`;
  const text = `A container of ${targetName(target)} reached ${amount}.`;
  return peak === 0 ? [] : [{ text, command: `kubectl top pods${inNamespace(target)}` }];
}

function killClues({ world, history, pods, from }: Case): Clue[] {
  const killed = pods.find(({ namespace, name }) => {
    const key = `${PREFIX.pods}${namespace}/${name}`;
    const { containerStatuses = [] } = readAs('pods', world.pods.get(key)).status ?? {};
    const isRecent = (history.byKey.get(key)?.at(-1)?.at ?? 0) > from;
    return isRecent && containerStatuses.some(({ lastState }) => lastState?.terminated?.reason === 'OOMKilled');
  });
  if (killed === undefined) return [];
  const command = `kubectl describe pod ${killed.name}${inNamespace(killed)}`;
  return [{ text: `${killed.name} last terminated with the reason OOMKilled.`, command }];
}

function probeClues({ history, target, pods, from, to }: Case): Clue[] {
  const failures = between(history.failedProbes, from, to).filter(({ uid }) => pods.some((pod) => pod.uid === uid));
  const [last, name] = [failures.at(-1), targetName(target)];
  if (last === undefined) return [];
  const text = `The kubelet's probes of ${name} failed ${counted(failures.length, 'time')}, so the Pods themselves weren't responding.`;
  return [{ text, command: `kubectl events --types=Warning${inNamespace(target)}` }];
}
