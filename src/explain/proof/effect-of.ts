import { resultOf } from '../../api/visitors.ts';
import type { Notice } from '../../observe/notices/notice.ts';
import { RECOVERY } from '../../observe/notices/visits-fail.ts';
import { effectOfNotice, type Effect } from '../../proof/effect.ts';
import { symptomOf } from '../../proof/symptoms.ts';
import { readAs } from '../../observe/store/stored.ts';
import { WAITING_PODS } from '../subject.ts';
import { reachOf } from '../../observe/diagnosis/reach.ts';
import type { VisitRecord, History } from '../../observe/model/history.ts';
import { etcdLeader, processOf } from '../../observe/model/leaders.ts';
import { between } from '../../observe/model/ring.ts';
import type { Target } from '../../observe/model/target.ts';
import { findVisit } from '../../observe/model/visits.ts';
import type { World } from '../../observe/model/world.ts';
import { nodeKeyOf } from '../../observe/model/node-names.ts';

/**
 * The effect that a proof should explain when a part is in a bad state. A stopped machine is its own explanation, so failed visits come
 * before it. Undefined: the run shows nothing that a proof can check.
 */
export function effectOf(world: World, history: History, target: Target): Effect | undefined {
  const at = world.now;
  if (target.kind === 'request') {
    const visit = findVisit(history, target.id);
    // A proof measures the visitors' requests, which a load isn't one of.
    if (visit !== undefined) return visit.load || resultOf(visit) === 'served' ? undefined : effectOfVisit(visit);
  }
  const recent = between(history.answers, at - RECOVERY + 1, at);
  const bad =
    recent.findLast((one) => resultOf(one) === 'failed') ?? recent.findLast((one) => resultOf(one) === 'slow');
  const notice = noticesAbout(world, history, target).at(-1);
  return (
    ownEffect(world, history, target) ??
    (bad && effectOfVisit(bad)) ??
    stopped(world, target) ??
    (notice && effectOfNotice(notice))
  );
}

export function effectOfVisit(visit: VisitRecord): Effect {
  const result = resultOf(visit);
  return {
    kind: 'visits',
    url: visit.url,
    at: visit.at,
    ...(result === 'slow' && { slow: true }),
    ...(result === 'rejected' && { rejected: true }),
  };
}

function ownEffect(world: World, history: History, target: Target): Effect | undefined {
  const at = world.now;
  if (target.kind === 'component' && target.program === 'etcd')
    return etcdLeader(world) === undefined || !reachOf(world).quorum.holds ? { kind: 'no-leader', at } : undefined;
  const key = keyOf(world, target);
  if (key === undefined) return undefined;
  const stored = world.objects.get(key);
  if (stored !== undefined) return symptomOf(world, stored) && { kind: 'symptom', key, at };
  return history.byKey.get(key)?.some((write) => write.at <= at) === true ? { kind: 'deleted', key, at } : undefined;
}

export function keyOf(world: World, target: Target): string | undefined {
  if (target.kind === 'machine') return nodeKeyOf(world, target.host);
  if (target.kind !== 'pod' && target.kind !== 'object') return undefined;
  if (target.key !== WAITING_PODS) return target.key;
  return [...world.pods.values()].find((pod) => readAs('pods', pod).spec?.nodeName === undefined)?.key;
}

function stopped(world: World, target: Target): Effect | undefined {
  if (!('host' in target)) return undefined;
  const { host } = target;
  const state = world.machines.get(host)?.state;
  if (state === 'off' || state === 'paused') return { kind: 'down', host, at: world.now };
  if (target.kind !== 'component' || processOf(world, host, target.program)?.state === 'running') return undefined;
  return { kind: 'down', host, program: target.program, at: world.now };
}

/** The warnings and errors about a part up to the shown moment, oldest first. */
export function noticesAbout(world: World, history: History, target: Target): Notice[] {
  return history.notices.items.filter(({ at, severity, subject }) => {
    if (at > world.now || severity === 'chat' || severity === 'note') return false;
    if (subject.kind === 'object') return 'key' in target && target.key === subject.key;
    if (subject.kind === 'component') return target.kind === 'component' && target.program === subject.program;
    return subject.kind === 'machine' && target.kind === 'machine' && target.host === subject.host;
  });
}
