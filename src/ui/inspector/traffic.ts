import type { Micros } from '../../sim/env.ts';
import type { History, Message } from '../../observe/model/history.ts';
import { HUE_WORDS, hueOf } from '../stores/flights.ts';
import { between } from '../../observe/model/ring.ts';
import { hostOf } from '../../observe/model/world.ts';

/** The packets of the last seconds on one link, both ways. */
export interface Traffic {
  readonly packets: number;
  readonly lost: number;
  /** Packets by protocol, as the legend calls them. */
  readonly protocols: readonly (readonly [string, number])[];
  /** How long the newest packet took that crossed no other link. */
  readonly latency?: Micros;
}

export const TRAFFIC_WINDOW: Micros = 10_000_000;

/** Newest first. */
function* recent(history: History, now: Micros): Generator<Message> {
  const { items } = history.messages;
  for (let i = items.length - 1; i >= 0; i--) {
    const message = items[i];
    if (message === undefined || message.at <= now - TRAFFIC_WINDOW) return;
    if (message.at <= now) yield message;
  }
}

export function trafficOn(history: History, now: Micros, a: string, b: string): Traffic {
  const protocols = new Map<string, number>();
  let packets = 0;
  let lost = 0;
  let latency: Micros | undefined;
  // What a fault on Pods does to a connection says nothing about the link.
  const hit = new Set(between(history.faultHits, now - TRAFFIC_WINDOW, now).map(({ connection }) => connection));
  for (const message of recent(history, now)) {
    const { path, dropped, arrives } = message;
    if (!crosses(path, a, b)) continue;
    packets++;
    if (
      dropped &&
      !dropped.fault &&
      dropped.why !== 'duplicate' &&
      dropped.where.includes(a) &&
      dropped.where.includes(b)
    )
      lost++;
    if (path.length === 2 && arrives !== undefined && !hit.has(message.connection)) latency ??= arrives - message.at;
    const hue = hueOf(message.label?.protocol ?? message.protocol, hostOf(message.from), hostOf(message.to));
    const word = HUE_WORDS[hue];
    protocols.set(word, (protocols.get(word) ?? 0) + 1);
  }
  const sorted = [...protocols].sort(([, x], [, y]) => y - x);
  return { packets, lost, protocols: sorted, ...(latency === undefined ? {} : { latency }) };
}

function crosses(path: readonly string[], a: string, b: string): boolean {
  return path.some((host, i) => (host === a && path[i + 1] === b) || (host === b && path[i + 1] === a));
}

/** The processes with which a process has exchanged packets, sorted by name. */
export function correspondentsOf(history: History, now: Micros, process: string): string[] {
  const found = new Set<string>();
  for (const { from, to } of recent(history, now)) {
    if (from === process) found.add(to);
    else if (to === process) found.add(from);
  }
  return [...found].filter((id) => id.includes('/')).sort();
}
