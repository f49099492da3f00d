// What happened to each Pod on its node: the kubelet's steps, container exits, and changes of a probe's result.
import { dropOldest } from '../../lib/recent-map.ts';
import type { TraceHead, TraceNote } from '../../sim/trace.ts';

export type LifecycleEntry = Extract<TraceNote, { type: 'pod.step' | 'probe' | 'container' }> &
  Pick<TraceHead, 'at' | 'source'>;

export const MAX_LIFECYCLE_ENTRIES = 40;
const MAX_PODS = 1_000;

export function keepLifecycle(byUid: Map<string, LifecycleEntry[]>, { at, source }: TraceHead, note: TraceNote): void {
  if (note.type !== 'pod.step' && note.type !== 'probe' && (note.type !== 'container' || note.state !== 'exited'))
    return;
  const entries = byUid.get(note.uid) ?? [];
  // Probes run every few seconds, and the kubelet notes a back-off at every sync.
  const previous = entries.findLast(
    (entry) =>
      entry.container === note.container &&
      (entry.type !== 'probe' || (note.type === 'probe' && entry.probe === note.probe)),
  );
  if (note.type === 'probe' && previous?.type === 'probe' && previous.result === note.result) return;
  if (
    note.type === 'pod.step' &&
    previous?.type === 'pod.step' &&
    note.step === 'back-off' &&
    previous.step === note.step
  )
    return;
  byUid.delete(note.uid);
  byUid.set(note.uid, [...entries.slice(1 - MAX_LIFECYCLE_ENTRIES), { ...note, at, source }]);
  dropOldest(byUid, MAX_PODS);
}
