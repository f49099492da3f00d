import type { RunStores } from './run-state.ts';

export const REPLAYING = 'The recording is still being replayed. Wait for it to finish, or choose "End here".';

export const AFTER_REPLAY = 'This will be back as soon as the replay has finished.';

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Shows a short message, and reads it to screen readers. */
export function tell({ view }: Pick<RunStores, 'view'>, text: string, bad = false): void {
  view.getState().set({ toast: { text, bad }, said: text });
}
