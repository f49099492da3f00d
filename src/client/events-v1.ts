import { createNanoClock, eventName } from './event-name.ts';
import type { Event } from '../api/types.gen.ts';
import { formatMicroTime } from '../lib/time.ts';
import { MINUTE, type Env, type Micros } from '../sim/env.ts';
import { RpcFailure } from '../sim/net/http.ts';
import { ApiError, type Client } from './client.ts';
import type { EventRecorder } from './contract.ts';
import { referenceTo } from './events.ts';
import { Events } from './resources.ts';

/** A series ends after this time without its event. */
const FINISH_TIME: Micros = 6 * MINUTE;
/** Until the end of a series, the API server hears of its count only this often. */
const REFRESH_TIME: Micros = 30 * MINUTE;
const QUEUE_LIMIT = 1000;

interface Recorded {
  readonly name: string;
  readonly namespace: string;
  count: number;
  lastSeen: Micros;
  lastObservedTime: string;
  reportedAt: Micros;
}

/**
 * Models client-go/tools/events, which kube-scheduler uses: no source and no counters of the old kind, but a reporting controller, the
 * time of the event to the microsecond, and a series when it repeats.
 */
export function createEventRecorderV1(env: Env, client: Client, controller: string): EventRecorder {
  const recorded = new Map<string, Recorded>();
  let watches = false;
  const queue: (() => Promise<unknown>)[] = [];
  let sending = false;
  const nextNanos = createNanoClock(env, controller);

  async function drain(): Promise<void> {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      try {
        await next();
      } catch (error) {
        if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
      }
    }
    sending = false;
  }

  function send(write: () => Promise<unknown>): void {
    if (queue.length >= QUEUE_LIMIT) return;
    const cause = env.cause();
    queue.push(() => env.because(cause, write));
    if (sending) return;
    sending = true;
    env.spawn(drain);
  }

  function report(known: Recorded): void {
    known.reportedAt = env.uptime();
    const { name, namespace, count, lastObservedTime } = known;
    const patch = { series: { count, lastObservedTime } };
    send(() => client.patch(Events, name, namespace, 'application/strategic-merge-patch+json', patch));
  }

  /** Models finishSeries and refreshExistingEventSeries. */
  function review(): void {
    const now = env.uptime();
    for (const [key, known] of recorded) {
      const isOver = now - known.lastSeen >= FINISH_TIME;
      if (known.count > 1 && (isOver || now - known.reportedAt >= REFRESH_TIME)) report(known);
      if (isOver) recorded.delete(key);
    }
    watches = recorded.size > 0;
    if (watches) env.after(FINISH_TIME, review);
  }

  return {
    event(about, type, reason, message) {
      const regarding = referenceTo(about);
      // An event about another version of the object is another event. Its message does not matter.
      const key = JSON.stringify([regarding, type, reason]);
      const known = recorded.get(key);
      const [lastSeen, lastObservedTime] = [env.uptime(), formatMicroTime(env.now())];
      if (known !== undefined) {
        Object.assign(known, { count: known.count + 1, lastSeen, lastObservedTime });
        if (known.count === 2) report(known);
        return;
      }
      const name = eventName(env, regarding.name ?? '', nextNanos());
      const namespace = regarding.namespace ?? 'default';
      recorded.set(key, { name, namespace, count: 1, lastSeen, lastObservedTime, reportedAt: lastSeen });
      if (recorded.size > QUEUE_LIMIT) recorded.delete(recorded.keys().next().value ?? '');
      if (!watches) env.after(FINISH_TIME, review);
      watches = true;
      const event: Event = {
        apiVersion: 'v1',
        kind: 'Event',
        metadata: { name, namespace },
        involvedObject: regarding,
        reason,
        message,
        source: {},
        type,
        eventTime: lastObservedTime,
        action: reason === 'Scheduled' ? 'Binding' : reason === 'Preempted' ? 'Preempting' : 'Scheduling',
        reportingComponent: controller,
        reportingInstance: `${controller}-${env.host}`,
      };
      send(() => client.create(Events, event));
    },
  };
}
