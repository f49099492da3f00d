import { Internet, resultOf, SLOW_AFTER } from '../../api/visitors.ts';
import type { Micros } from '../../sim/env.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import type { History } from '../../observe/model/history.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { hostOf, type Dial, type World } from '../../observe/model/world.ts';
import { routingOf } from '../../observe/diagnosis/request.ts';
import { ROUTES } from '../../observe/selectors/gateways.ts';
import { hasRush } from '../stores/rush.ts';
import type { Apps } from './apps.ts';
import { podsOfRow } from './model.ts';

/** A visitor's request on its way through the picture. */
export interface Travel {
  /** The id for the target `request`. */
  readonly id: string;
  readonly at: Micros;
  /** Ids of the cards that it passes. */
  readonly way: readonly string[];
  /** The uid of the pod at which it ends. Undefined: it ends at the last card. */
  readonly pod: string | undefined;
  readonly failed: boolean;
  readonly slow: boolean;
  /** It has no response yet. */
  readonly isWaiting: boolean;
}

/** The requests that began after a moment. The page keeps the newest ones only. */
export function travelsOf(world: World, history: History, apps: Apps, since: Micros): Travel[] {
  return world.dials
    .filter(({ at, from }) => at >= since && hostOf(from) === Internet.host)
    .flatMap((dial) => visitOf(world, history, apps, dial) ?? []);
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
