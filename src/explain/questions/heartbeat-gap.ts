import { SECOND, type Micros } from '../../sim/env.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import type { Cause, Revision } from '../../observe/model/world.ts';
import { machineOf } from '../../observe/model/node-names.ts';
import { gracePeriodOf } from '../../observe/diagnosis/node-loss.ts';
import type { Step } from '../why.ts';
import { blamedForPath, blamedForWrite } from '../../observe/diagnosis/blame.ts';
import { diagnoseProgram, RENEWAL } from '../../observe/diagnosis/machine.ts';
import type { Facts } from './question.ts';
import { stepsFor, makeStep, waitStep } from './steps.ts';

/**
 * A period in which a kubelet doesn't renew its node's Lease. It passes through up to three states:
 * - unnoticed: the node controller hasn't reacted yet, so the Node still has its last reported status.
 * - noticed: the grace period has expired, and the node controller has set the Ready condition to Unknown.
 * - tainted: the Node has the unreachable:NoExecute taint, so Pods are evicted as their tolerations expire.
 */
export interface HeartbeatGap {
  readonly node: string;
  /** The last renewal, if the history still has it. */
  readonly last: Micros | undefined;
  readonly cause: Cause | undefined;
  /** The writes by which the node controller reacted. */
  readonly noticed: Revision | undefined;
  readonly tainted: Revision | undefined;
}

const UNKNOWN = '"NodeStatusUnknown"';
const UNREACHABLE =
  /"key":"node.kubernetes.io\/unreachable","effect":"NoExecute"|"effect":"NoExecute","key":"node.kubernetes.io\/unreachable"/;

/** The heartbeat gap that was in progress at the given time, if any. */
export function heartbeatGapAt(facts: Facts, node: string, at: Micros): HeartbeatGap | undefined {
  const { world, history } = facts;
  const writes = (history.byKey.get(PREFIX.nodes + node) ?? []).filter((write) => write.at <= at);
  if (writes.length === 0) return undefined;
  const since = writes.slice(writes.findLastIndex(({ value }) => value?.includes(UNKNOWN) !== true) + 1);
  const [noticed] = since;
  const end = noticed?.at ?? at;
  const last = history.byKey.get(`${PREFIX.leases}kube-node-lease/${node}`)?.findLast((write) => write.at <= end)?.at;
  const host = machineOf(world, node);
  const found = at >= world.now ? diagnoseProgram(facts, host, 'kubelet') : undefined;
  if (noticed === undefined && found === undefined && at - (last ?? at) < 1.5 * RENEWAL) return undefined;
  const from = last ?? end - gracePeriodOf(world);
  // Once the control plane has noticed the gap, it must be working, so its own faults are ruled out.
  const cause =
    noticed === undefined
      ? (found?.causes.at(-1) ?? blamedForWrite(facts, host, 'kubelet', from, end))
      : blamedForPath(facts, host, 'kubelet', from, end);
  return { node, last, cause, noticed, tainted: since.find(({ value = '' }) => UNREACHABLE.test(value)) };
}

/** The steps from the fault to the end of the node's grace period. */
export function heartbeatGapSteps({ world, history }: Facts, { node, last, cause, noticed }: HeartbeatGap): Step[] {
  const first = stepsFor(history, cause);
  if (last === undefined) return first;
  const due = last + RENEWAL;
  const grace = gracePeriodOf(world);
  const end = noticed?.at ?? world.now;
  const place = { actors: [{ host: machineOf(world, node), program: 'kubelet' }], lines: [] };
  const late = end - last > grace + RENEWAL ? ', and the node controller itself was delayed' : '';
  if (due > end) return first;
  return [
    ...first,
    makeStep('missing', due, 'kubelet', `renews the Lease for ${node}`, { place }),
    { ...waitStep(last, end, `no renewal; the grace period is ${grace / SECOND} s${late}`), at: due, place },
  ];
}
