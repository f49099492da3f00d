import { SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Commit } from './commit.ts';
import { takesOver, type Exemption } from './invariant.ts';

/** A watch is late if it has not reported a commit for this long. */
const LAG_THRESHOLD: Micros = SECOND;
/** A controller may act on old knowledge for this long after the watch has caught up. */
const CATCH_UP_GRACE: Micros = 5 * SECOND;

interface Change {
  readonly revision: number;
  readonly at: Micros;
}

/** Detects when the leading controller manager acts on old knowledge, for example because its API server is gone. */
export class LaggingWatches implements Exemption {
  /** Commits of each watched kind that the leader may not have seen, oldest first. */
  readonly #unseen = new Map<string, Change[]>();
  readonly #beliefs = new Map<string, number>();
  #leader = '';
  #lagged: Micros = -CATCH_UP_GRACE;

  constructor(resources: readonly string[]) {
    for (const resource of resources) this.#unseen.set(resource, []);
  }

  fold(event: TraceEvent, commit: Commit | undefined): void {
    if (commit !== undefined) {
      for (const { key } of commit.changes)
        this.#unseen.get(key.split('/')[2] ?? '')?.push({ revision: commit.revision, at: event.at });
    }
    if (event.kind !== 'note') return;
    const { note } = event;
    if (takesOver(event, 'kube-controller-manager')) this.#leader = event.source;
    if (note.type !== 'belief') return;
    const unseen = this.#unseen.get(note.resource);
    if (unseen === undefined) return;
    const revision = Number(note.resourceVersion);
    if (event.source === this.#leader && this.#lags(note.resource, event.at)) this.#lagged = event.at;
    this.#beliefs.set(`${event.source} ${note.resource}`, revision);
    // Only the leader's delay matters. Candidates are checked after they become the leader.
    if (unseen.length > 5000) unseen.splice(0, 2500);
  }

  #lags(resource: string, now: Micros): boolean {
    const seen = this.#beliefs.get(`${this.#leader} ${resource}`) ?? 0;
    const first = firstAfter(this.#unseen.get(resource) ?? [], seen);
    return first !== undefined && first.at < now - LAG_THRESHOLD;
  }

  /** Whether the leader's watches are or were recently late. */
  lagging(now: Micros): boolean {
    if (this.#anyLags(now)) this.#lagged = now;
    return now < this.#lagged + CATCH_UP_GRACE;
  }

  #anyLags(now: Micros): boolean {
    return [...this.#unseen.keys()].some((resource) => this.#lags(resource, now));
  }

  activeReason(now: Micros): string | undefined {
    const isLate = this.#anyLags(now) || now < this.#lagged + CATCH_UP_GRACE;
    return isLate ? 'A controller manager watch is lagging.' : undefined;
  }
}

/** The first change after the revision. The list has the order of revisions. */
function firstAfter(changes: readonly Change[], revision: number): Change | undefined {
  let from = 0;
  let to = changes.length;
  while (from < to) {
    const middle = (from + to) >>> 1;
    if ((changes[middle]?.revision ?? 0) > revision) to = middle;
    else from = middle + 1;
  }
  return changes[from];
}
