import type { Micros } from '../sim/env.ts';
import type { Notice } from '../observe/notices/notice.ts';

/** Something that a run shows at the time `at`, and that a proof explains. It is plain data. */
export type Effect = { readonly at: Micros } & (
  | /** The object with this etcd key has a symptom (`symptoms.ts`). Any pod of the same workload can stand for a pod. */
    { readonly kind: 'symptom'; readonly key: string }
    /** The object with this etcd key is gone, or is being deleted. */
  | { readonly kind: 'deleted'; readonly key: string }
  /** The machine is off or paused, or this program does not run on it. */
  | { readonly kind: 'down'; readonly host: string; readonly program?: string }
  /** etcd has no leader. */
  | { readonly kind: 'no-leader' }
  /** A text that `parseClaim` reads: `not-ready worker-2`, `count pods --ready < 3`. */
  | { readonly kind: 'condition'; readonly condition: string }
  | { readonly kind: 'notice'; readonly notice: Notice }
  /** Visits fail, or are `slow` or `rejected`. The proof takes the last such series that begins at or before `at`. Without `url`, all visits count. */
  | { readonly kind: 'visits'; readonly url?: string; readonly slow?: true; readonly rejected?: true }
  /** The last command with this text has failed, or still hangs. */
  | { readonly kind: 'command'; readonly line: string }
);

export function effectOfNotice(notice: Notice): Effect {
  const { subject, at } = notice;
  const url = subject.kind === 'request' ? subject.url : undefined;
  return url === undefined
    ? { kind: 'notice', notice, at }
    : { kind: 'visits', url, at, ...(notice.kind === 'visits-slow' && { slow: true }) };
}
