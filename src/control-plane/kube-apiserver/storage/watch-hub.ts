import type { WatchEvent, WatchResponse } from '../../../api/protocols/etcd.ts';
import type { Env } from '../../../sim/env.ts';
import type { EtcdApi, EtcdWatchStream } from './etcd-client.ts';
import { MILLISECOND, SECOND } from '../../../lib/time.ts';
import { rangeEndOf } from './range-end.ts';

/** Receives the changes below a prefix in order, each revision once. */
export interface HubSubscriber {
  readonly prefix: string;
  /** The next revision to receive. */
  nextRevision(): number;
  events(events: readonly WatchEvent[]): void;
  /** No more changes will come up to this revision. */
  progress(revision: number): void;
  /** The next revision is compacted, so list again. */
  compacted(): void;
}

interface Subscription {
  readonly subscriber: HubSubscriber;
  /** etcd has created the watch on the current stream. */
  created: boolean;
}

const FIRST_BACKOFF = 100 * MILLISECOND;
const MAX_BACKOFF = 5 * SECOND;
/** etcd's watch id in an answer to a progress request. */
const ALL_WATCHES = -1;

/** Runs all watches of an API server over one stream to one etcd member. After a failure, each continues at its last revision. */
export class WatchHub {
  readonly #env: Env;
  readonly #etcd: EtcdApi;
  readonly #subscriptions = new Map<number, Subscription>();
  #stream: EtcdWatchStream | undefined;
  #nextId = 1;
  #backoff = FIRST_BACKOFF;

  constructor(env: Env, etcd: EtcdApi) {
    this.#env = env;
    this.#etcd = etcd;
  }

  /** Returns a function that ends the watch. */
  subscribe(subscriber: HubSubscriber): () => void {
    const id = this.#nextId++;
    this.#subscriptions.set(id, { subscriber, created: false });
    if (this.#stream === undefined) this.#open();
    else this.#create(this.#stream, id, subscriber);
    return () => {
      if (this.#subscriptions.delete(id)) this.#stream?.send({ cancel: { watchId: id } });
    };
  }

  /** Asks for the progress of all watches. `progress` answers after all are up to date. */
  requestProgress(): void {
    this.#stream?.send({ progress: {} });
  }

  #open(): void {
    const stream = this.#etcd.watch({
      response: (response) => this.#receive(response),
      closed: () => this.#closed(),
    });
    this.#stream = stream;
    for (const [id, subscription] of this.#subscriptions) {
      subscription.created = false;
      this.#create(stream, id, subscription.subscriber);
    }
  }

  #create(stream: EtcdWatchStream, watchId: number, subscriber: HubSubscriber): void {
    stream.send({
      create: {
        watchId,
        key: subscriber.prefix,
        rangeEnd: rangeEndOf(subscriber.prefix),
        startRevision: subscriber.nextRevision(),
      },
    });
  }

  #closed(): void {
    this.#stream = undefined;
    const delay = this.#backoff;
    this.#backoff = Math.min(MAX_BACKOFF, this.#backoff * 2);
    this.#env.after(delay, () => {
      if (this.#stream === undefined && this.#subscriptions.size > 0) this.#open();
    });
  }

  #receive(response: WatchResponse): void {
    this.#backoff = FIRST_BACKOFF;
    if (response.watchId === ALL_WATCHES) {
      for (const { subscriber, created } of [...this.#subscriptions.values()]) {
        if (created) subscriber.progress(response.header.revision);
      }
      return;
    }
    const subscription = this.#subscriptions.get(response.watchId);
    if (subscription === undefined) return;
    const { subscriber } = subscription;
    if (response.canceled === true) this.#canceled(response);
    else if (response.created === true) subscription.created = true;
    else if (response.events.length > 0) subscriber.events(response.events);
    else subscriber.progress(response.header.revision);
  }

  /** The revision is compacted, or the watch needs a new stream (no leader, the member leaves). */
  #canceled(response: WatchResponse): void {
    const subscription = this.#subscriptions.get(response.watchId);
    if (subscription === undefined) return;
    if (response.compactRevision !== undefined && response.compactRevision > 0) {
      this.#subscriptions.delete(response.watchId);
      subscription.subscriber.compacted();
      return;
    }
    const stream = this.#stream;
    if (stream === undefined) return;
    stream.cancel();
    this.#closed();
  }
}
