// Turns a run's inputs back into files and commands.
import type { PodView } from '../../observe/model/pods.ts';
import { messageOf, type UserAction } from '../../proof/actions.ts';
import { visitLine } from '../../proof/visit-line.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import type { Input, Recording, Story } from '../../sim/session.ts';

export interface PastRun {
  readonly recording: Recording;
  readonly actions: readonly UserAction[];
  readonly story: Story;
}

interface RunScript {
  /** Commands can't express everything before this time, so the file needs a recording. */
  readonly recordedUntil: Micros | undefined;
  readonly files: readonly (readonly [path: string, text: string])[];
  readonly setup: readonly string[];
  readonly action: readonly string[];
  readonly label: string;
}

type Step =
  | { readonly kind: 'command'; readonly at: Micros; readonly text: string }
  | { readonly kind: 'file'; readonly at: Micros; readonly path: string; readonly text: string }
  | { readonly kind: 'other'; readonly at: Micros };

/** A longer pause in the setup was only the user looking around. */
const MAX_SETUP_PAUSE = MINUTE;
const MAX_LABEL = 40;
/** Text that a block would not keep as it is. */
const SYNTAX = /\{\{|```/;
const SCRIPT_WORD = /^(?:run|wait|let|try|start|suspect)\b/;

/** The inputs before `from` become the setup, and the others the action. */
export function scriptOf(run: PastRun, from: Micros, pods: readonly PodView[], needsRecording: boolean): RunScript {
  const steps = stepsOf(run);
  const named = generatedNames(run.recording).filter((name) =>
    steps.some((step) => step.kind === 'command' && step.text.includes(name)),
  );
  // Pod names differ between variants and seeds, so the setup looks up the first and the last Pod of their workload.
  const lookups = pods.filter(({ name }) => named.includes(name)).slice(0, 2);
  const isNamedInSetup = steps.some(
    (step) => step.kind === 'command' && step.at < from && named.some((name) => step.text.includes(name)),
  );
  const last = steps.findLast(({ kind }) => kind === 'other');
  const isRecorded = needsRecording || last !== undefined || isNamedInSetup || lookups.length < named.length;
  const recordedUntil = isRecorded ? Math.max(from, (last?.at ?? 0) + 1) : undefined;
  const rest = steps.filter(({ at }) => at >= (recordedUntil ?? 0));
  const commands = rest.filter((step) => step.kind === 'command');
  const [before, after] = [commands.filter(({ at }) => at < from), commands.filter(({ at }) => at >= from)];
  const variables = isRecorded ? [] : lookups;
  const lets = variables.map(
    ({ owner, namespace }, i) => `let pod${i + 1} = ${i === 0 ? 'first' : 'last'} pod/${owner}-* -n ${namespace}`,
  );
  const start = recordedUntil ?? from;
  const action = [
    ...pause((after[0]?.at ?? run.recording.until) - start),
    ...linesOf(after, run.story, run.recording.until),
  ];
  const [only, second] = after.map(({ text }) => text.replace(/^fault /, ''));
  const isShort = only !== undefined && second === undefined && only.length <= MAX_LABEL && named.length === 0;
  return {
    recordedUntil,
    files: rest.flatMap((step) => (step.kind === 'file' ? [[step.path, step.text] as const] : [])),
    setup: [...linesOf(before, run.story, from, MAX_SETUP_PAUSE), ...lets],
    action: action.map((line) =>
      variables.reduce((text, { name }, i) => text.replaceAll(name, `{{pod${i + 1}}}`), line),
    ),
    label: isShort ? only : 'Run the test',
  };
}

const generatedNames = ({ choices = {} }: Recording): string[] =>
  Object.entries(choices).flatMap(([subject, suffixes]) =>
    subject.startsWith('name pods/')
      ? suffixes.map((suffix) => subject.slice(subject.lastIndexOf('/') + 1) + suffix)
      : [],
  );

function stepsOf({ recording, actions }: PastRun): Step[] {
  const actionOf = new Map(actions.flatMap((action) => action.inputs.map((index) => [index, action] as const)));
  const steps: Step[] = [];
  for (const [index, input] of recording.inputs.entries()) {
    const step = stepOf(input, actionOf.get(index), steps);
    if (step !== undefined) steps.push(step);
  }
  return steps;
}

/** Undefined: the input changes nothing. */
function stepOf(input: Input, action: UserAction | undefined, earlier: readonly Step[]): Step | undefined {
  const { at } = input;
  const message = messageOf(input);
  if (input.kind === 'fault') return { kind: 'command', at, text: `fault ${input.command}` };
  if (message?.kind === 'file') {
    const { path, text } = message;
    const name = path.slice(path.lastIndexOf('/') + 1);
    // The laptop gets all files at the start, so it can't have two versions of one.
    const wasUsed = earlier.some((step) =>
      step.kind === 'file' ? step.path === path : step.kind === 'command' && step.text.includes(name),
    );
    return wasUsed || SYNTAX.test(text) || /^\/|\s/.test(path)
      ? { kind: 'other', at }
      : { kind: 'file', at, path, text };
  }
  // A typed fault is also an input of its own.
  if (action === undefined || action.isReadOnly || action.text.startsWith('fault ')) return undefined;
  if (message?.kind === 'edits' || message?.kind === 'open') return undefined;
  const visit = input.kind === 'text' ? visitLine(input) : undefined;
  const text = message?.kind === 'line' ? message.text.trim() : visit;
  if (text === '') return undefined;
  return text === undefined || action.text.includes('\n') || SYNTAX.test(text)
    ? { kind: 'other', at }
    : { kind: 'command', at, text };
}

/** A script waits for each command, so a pause counts from the command's end. */
function linesOf(
  commands: readonly { at: Micros; text: string }[],
  story: Story,
  until: Micros,
  maxPause = Infinity,
): string[] {
  return commands.flatMap(({ at, text }, i) => {
    const next = commands[i + 1]?.at ?? until;
    const end = story.commands.find((ended) => ended.at >= at && text.startsWith(ended.line.trim()));
    const isAwaited = text.startsWith('fault ') || (end !== undefined && end.at <= next + SECOND);
    const mayFail = (end?.status ?? 0) !== 0 || SCRIPT_WORD.test(text);
    if (!isAwaited) return [`start ${text}`, ...pause(Math.min(maxPause, next - at))];
    return [mayFail ? `try ${text}` : text, ...pause(Math.min(maxPause, next - (end?.at ?? at)))];
  });
}

function pause(time: Micros): string[] {
  const seconds = Math.round(time / SECOND);
  return seconds > 0 ? [`run ${seconds}s`] : [];
}
