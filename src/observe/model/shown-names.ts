import type { TraceEvent } from '../../sim/trace.ts';

/** Recordings call the host of outside clients `door`, and its process `door/door`. */
const OUTSIDE = /(?<![\w/.-])door(?:\/door| on door)?(?![\w/-])/g;

/** Ends a `host/process` or a command whose process has only a container's ID as its name. That is too long to show. */
export const CONTAINER_ID = /\/[0-9a-f]{64}(\.shim)?$/;

/** A mystery's command goes on to list all of its answers. */
const MYSTERY = /^(mystery \d+) .*/;

/** Puts the names that the map shows into a name of a host or process, or into a sentence about hosts. */
export function shownNames(text: string): string {
  return text.replace(OUTSIDE, 'your kubectl').replace(MYSTERY, '$1');
}

/** A fault's command is worth showing only if it has no internal name in it. */
export const isReadable = (command: string): boolean =>
  shownNames(command) === command && !command.split(' ').some((word) => CONTAINER_ID.test(word));

/** The texts of faults appear all over the page. */
export function withShownNames(event: TraceEvent): TraceEvent {
  if (event.kind === 'fault') return { ...event, text: shownNames(event.text) };
  if (event.kind !== 'cause' || event.action.by !== 'fault') return event;
  const { action } = event;
  return { ...event, action: { ...action, text: shownNames(action.text), targets: action.targets.map(shownNames) } };
}
