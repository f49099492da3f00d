import type { RunStores } from '../stores/run-state.ts';
import { isPast } from '../stores/trace-store.ts';

export const REPLAYING = 'The recording is still being replayed: wait for its end, or choose "End here".';
const IN_PAST = 'To change the cluster, go back to now first (Esc).';

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Shows a short message, and reads it to screen readers. */
export function tell({ view }: Pick<RunStores, 'view'>, text: string, bad = false): void {
  view.getState().set({ toast: { text, bad }, said: text });
}

/** Users act on the present. While the page shows the past, it refuses actions and says what to do. */
export function refusedInPast(run: RunStores): boolean {
  if (!isPast(run.trace.getState())) return false;
  tell(run, IN_PAST, true);
  return true;
}
