import { SECOND, type Micros } from '../../sim/env.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import type { Cause, Revision } from '../../observe/model/world.ts';
import { gracePeriodOf } from '../faults/node-loss.ts';
import type { Step } from '../why.ts';
import { blamed, blamedForWrite } from '../../observe/diagnosis/blame.ts';
import { diagnoseProgram, RENEWAL } from '../../observe/diagnosis/machine.ts';
import type { Facts } from './question.ts';
import { stepsFor, told, waited } from './steps.ts';

/** A time in which a kubelet does not renew its node's lease. */
export interface Silence {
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

/** The silence of a node that lasted at a moment. */
export function silenceAt(facts: Facts, node: string, at: Micros): Silence | undefined {
  const { world, history } = facts;
  const writes = (history.byKey.get(PREFIX.nodes + node) ?? []).filter((write) => write.at <= at);
  if (writes.length === 0) return undefined;
  const since = writes.slice(writes.findLastIndex(({ value }) => value?.includes(UNKNOWN) !== true) + 1);
  const [noticed] = since;
  const end = noticed?.at ?? at;
  const last = history.byKey.get(`${PREFIX.leases}kube-node-lease/${node}`)?.findLast((write) => write.at <= end)?.at;
  const found = at >= world.now ? diagnoseProgram(facts, node, 'kubelet') : undefined;
  if (noticed === undefined && found === undefined && at - (last ?? at) < 1.5 * RENEWAL) return undefined;
  const from = last ?? end - gracePeriodOf(world);
  // Only a working control plane can notice a silence, so a fault of the control plane is not its cause then.
  const cause =
    noticed === undefined
      ? (found?.causes.at(-1) ?? blamedForWrite(facts, node, 'kubelet', from, end))
      : blamed(facts, { hosts: [node], programs: ['kubelet'], peers: ['balancer'] }, from, end);
  return { node, last, cause, noticed, tainted: since.find(({ value = '' }) => UNREACHABLE.test(value)) };
}

/** From the fault to the end of the node controller's patience. */
export function silenceSteps({ world, history }: Facts, { node, last, cause, noticed }: Silence): Step[] {
  const first = stepsFor(history, cause);
  if (last === undefined) return first;
  const due = last + RENEWAL;
  const grace = gracePeriodOf(world);
  const end = noticed?.at ?? world.now;
  const place = { actors: [{ host: node, program: 'kubelet' }], lines: [] };
  const late = end - last > grace + RENEWAL ? ', and the node controller itself was held up' : '';
  if (due > end) return first;
  return [
    ...first,
    told('missing', due, 'kubelet', `renews the lease of ${node}`, { place }),
    { ...waited(last, end, `no renewal; a lease may be silent for ${grace / SECOND} s${late}`), at: due, place },
  ];
}
