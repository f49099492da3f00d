import { Internet, resultOf, SLOW_AFTER } from '../../api/visitors.ts';
import { MINUTE, type Micros } from '../../sim/env.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import type { History } from '../../observe/model/history.ts';
import type { Target } from '../../observe/model/target.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { hostOf, type Dial, type World } from '../../observe/model/world.ts';
import { routingOf } from '../../observe/diagnosis/request.ts';
import { ROUTES } from '../../observe/selectors/gateways.ts';
import { marksOnCall, markWords, type FaultMark } from '../selectors/fault-marks.ts';
import { hasRush } from '../stores/rush.ts';
import type { Apps } from './apps.ts';
import { podsOfRow, type AppPod, type Row } from './model.ts';

/** One application calls another one. */
export interface Call {
  readonly id: string;
  readonly from: Row;
  /** The id of the Service's card, or of the row if the caller dials a pod directly. */
  readonly to: string;
  /** The id of the row that gets it, and the name by which the caller knows it. */
  readonly row: string;
  readonly name: string;
  /** What a fault that is dropped on its arrow hits. */
  readonly target: Target;
  /** The uids of the Pods at its two ends. */
  readonly callers: readonly string[];
  readonly callees: readonly string[];
  /** The newest attempt. */
  readonly dial: Dial;
}

/** A connection that failed says nothing about the time after this. One that opened may still be in use. */
const FAILURE_LASTS: Micros = 2 * MINUTE;

/** The calls between the shown applications, from the connections of their pods. */
export function callsOf(world: World, apps: Apps, failedLookup?: Dial, marks: readonly FaultMark[] = []): Call[] {
  const callOf = callReader(apps, marks);
  const calls = new Map<string, Call>();
  for (const dial of [...world.calls.values(), ...(failedLookup ? [failedLookup] : [])]) {
    const call = dial.result !== 'open' && world.now - dial.at > FAILURE_LASTS ? undefined : callOf(dial);
    if (call !== undefined && (calls.get(call.id)?.dial.at ?? 0) <= dial.at) calls.set(call.id, call);
  }
  return [...calls.values()].sort((a, b) => apps.rows.indexOf(a.from) - apps.rows.indexOf(b.from));
}

/** A row of Pods without an owner has no object, so the Pod stands for it. */
const keyOf = (end: { readonly row: Row; readonly pod: AppPod } | undefined): string =>
  end?.row.key ?? end?.pod.key ?? '';

const uidsOf = (row: Row | undefined): string[] => (row === undefined ? [] : podsOfRow(row).map(({ uid }) => uid));

function callReader(
  { rows, services, objects }: Apps,
  marks: readonly FaultMark[] = [],
): (dial: Dial) => Call | undefined {
  const pods = rows.flatMap((row) => podsOfRow(row).map((pod) => ({ row, pod })));
  const byRevision = new Map(pods.map((one) => [one.pod.revision, one]));
  const byUid = new Map(pods.map((one) => [one.pod.uid, one]));
  const byAddress = new Map(services.map((service) => [service.clusterIp, service]));
  const successorOf = (revision: string) => {
    const owner = objects('replicasets').find(({ uid }) => uid === revision)?.owner;
    return pods.find(({ row }) => row.id === owner?.uid);
  };
  return (dial) => {
    // A fault can keep a new revision from ever connecting, so the old revision's call stays for as long as the fault does.
    const caller = byRevision.get(dial.revision) ?? (marks.length > 0 ? successorOf(dial.revision) : undefined);
    const service = byAddress.get(dial.dialled.replace(/:\d+$/, ''));
    const callee = byUid.get(dial.callee ?? '');
    const [to, row] = service === undefined ? [callee?.row.id, callee?.row.id] : [service.id, service.row];
    if (caller === undefined || to === undefined || row === undefined || dial.callee === dial.caller) return undefined;
    const call: Call = {
      id: `call ${caller.row.id} ${to}`,
      from: caller.row,
      to,
      row,
      name: service?.name ?? callee?.row.name ?? '',
      target: {
        kind: 'object',
        key: service?.key ?? keyOf(callee),
        caller: keyOf(byUid.get(dial.caller ?? '') ?? caller),
      },
      callers: uidsOf(caller.row),
      callees: service === undefined ? uidsOf(callee?.row) : [...service.endpoints],
      dial,
    };
    return byRevision.has(dial.revision) || marksOnCall(marks, call).length > 0 ? call : undefined;
  };
}

/** 1 if the two rows of a call are neighbours. Undefined if it calls a Service that has no row. */
export function rowsApart({ rows }: Apps, { from, row }: Call): number | undefined {
  const to = rows.findIndex(({ id }) => id === row);
  return to < 0 ? undefined : Math.abs(to - rows.indexOf(from));
}

/** A call as the caller's row says it. */
export type CallNote = Pick<Dial, 'connection' | 'result'> &
  Pick<Call, 'name' | 'target'> & { readonly faults: string };

export function callNote(call: Call, marks: readonly FaultMark[]): CallNote {
  const { name, target, dial } = call;
  return {
    name,
    target,
    connection: dial.connection,
    result: dial.result,
    faults: markWords(marksOnCall(marks, call)),
  };
}

/** The id of the wall at which a barred call ends. */
export function wallOf({ from, row, dial }: Call): string | undefined {
  return dial.result === 'barred' ? `wall ${dial.barrier === 'egress' ? from.id : row}` : undefined;
}

/** A request on its way through the picture. */
export interface Travel {
  /** The id for the target `request`. */
  readonly id: string;
  readonly at: Micros;
  /** Ids of the cards that it passes. */
  readonly way: readonly string[];
  /** It starts at a row. */
  readonly call?: Call;
  /** The uid of the pod at which it ends. Undefined: it ends at the last card. */
  readonly pod: string | undefined;
  readonly failed: boolean;
  readonly slow?: boolean;
  /** It has no response yet. */
  readonly isWaiting?: boolean;
  readonly isVisit?: true;
}

/** The requests that began after a moment. The page keeps the newest ones only. */
export function travelsOf(world: World, history: History, apps: Apps, since: Micros): Travel[] {
  const recent = world.dials.filter(({ at }) => at >= since);
  if (recent.length === 0) return [];
  const callOf = callReader(apps);
  return recent.flatMap((dial): Travel | [] => {
    if (hostOf(dial.from) === Internet.host) return visitOf(world, history, apps, dial) ?? [];
    const call = callOf(dial);
    if (call === undefined) return [];
    const { connection: id, at, result, callee } = dial;
    const way = call.to === call.row ? [] : [call.to];
    // An open connection proves nothing: the kernel accepts it even for a paused Pod.
    const isWaiting = isForUnservedVisit(history, dial);
    return { id, at, way, call, pod: result === 'barred' ? undefined : callee, failed: result !== 'open', isWaiting };
  });
}

function isForUnservedVisit({ causes, answers }: History, { cause = '' }: Dial): boolean {
  if (causes.get(cause)?.action.by !== 'visitor') return false;
  const answer = answers.items.findLast((one) => one.cause === cause);
  return answer === undefined || resultOf(answer) !== 'served';
}

/** Undefined: the visit goes to no shown application, is part of a stream, or its result is still open. */
function visitOf(world: World, history: History, apps: Apps, { cause = '', at }: Dial): Travel | undefined {
  const action = history.causes.get(cause)?.action;
  if (action?.by !== 'visitor' || hasRush(world.visitors, action.url)) return undefined;
  const dials = world.dials.filter((dial) => dial.cause === cause);
  const entrance = apps.wayOf(action.url);
  const way = [...entrance, ...wayBehindGateway(history, apps, entrance.at(-1), cause, dials)];
  const service = apps.services.find(({ id }) => id === way.at(-1));
  const behind = new Set(
    apps.rows.flatMap((row) => (service?.next.includes(row.id) ? podsOfRow(row) : [])).map(({ uid }) => uid),
  );
  const pod =
    dials.find(({ callee }) => behind.has(callee ?? ''))?.callee ??
    receiversOf(world, history, cause, at).find((uid) => behind.has(uid));
  const answer = history.answers.items.findLast((one) => one.cause === cause);
  const isLost = dials.some(({ result }) => result !== 'open');
  if (way.length === 0 || (answer === undefined && !isLost && pod === undefined)) return undefined;
  const failed = answer === undefined ? isLost : ['failed', 'rejected'].includes(resultOf(answer));
  const slow = answer === undefined ? world.now - at > SLOW_AFTER : resultOf(answer) === 'slow';
  // Without a pod, a request that no rule refused has not come as far as the Service.
  const stops = pod === undefined && service !== undefined && way.length > 2 && !service.lines.some(({ bad }) => bad);
  return {
    id: cause,
    at,
    way: stops ? way.slice(0, -1) : way,
    pod,
    failed,
    slow,
    isWaiting: answer === undefined,
    isVisit: true,
  };
}

/** The route and the Service that a Gateway chose. While its proxy waits for a pod, only the connection tells them. */
export function wayBehindGateway(
  history: History,
  apps: Apps,
  id: string | undefined,
  cause: string,
  dials: readonly Dial[],
): string[] {
  const gateway = apps.cards.find((card) => card.id === id && card.kind === 'gateway');
  if (gateway === undefined) return [];
  const { rule, backend } = routingOf(history, cause) ?? {};
  const service = apps.services.find(({ id, endpoints }) =>
    backend === undefined
      ? dials.some(({ callee = '' }) => endpoints.has(callee))
      : id === PREFIX.services + backend.service,
  );
  const route = apps.cards.find(({ id, next }) =>
    rule === undefined ? gateway.next.includes(id) && next.includes(service?.id ?? '') : id === ROUTES + rule.route,
  );
  return route === undefined ? [] : [route.id, ...(service === undefined ? [] : [service.id])];
}

/** A proxy uses its connections again, so only the packets tell which pod got a request. */
function receiversOf(world: World, { messages: { items } }: History, cause: string, since: Micros): string[] {
  const receivers: string[] = [];
  for (let i = items.length - 1; i >= 0; i--) {
    const message = items[i];
    if (message === undefined || message.at < since) break;
    if (message.cause === cause && message.protocol === 'pod')
      receivers.push(podOfProcess(world, message.to)?.uid ?? '');
  }
  return receivers;
}
