// The recorded actions that didn't work in one column of a What if or a comparison.
import { useMemo } from 'react';
import { editsIn } from '../../course/experiment/what-if.ts';
import { valueAt } from '../../lib/field-path.ts';
import { deepEqual } from '../../lib/json.ts';
import { objectOf } from '../../observe/store/stored.ts';
import { isReadOnly } from '../../proof/command-line.ts';
import type { Micros } from '../../sim/env.ts';
import { skippedFaults } from '../session/branches/skipped-faults.ts';
import type { Column } from './comparison.ts';
import { useComparisonState, useExperiment } from './use-comparison.ts';

const MAX_ERROR = 300;
const ERROR_LINE = /^(?:error\b|The \w+ ".*" is invalid).*/im;
/** A line's exit status, or the HTTP status of a client's write. */
const SUCCESSES = [0, 200, 201];

const modelOf = ({ run }: Column) => run.trace.getState().live.model;

/** Empty: the column has missed nothing. */
export function useMissedActions(index: number): string {
  const { state } = useExperiment().comparison;
  const isKnown = useComparisonState(({ phase }) => phase !== 'preparing');
  return useMemo(() => {
    const { columns } = state.getState();
    const [column, other] = [columns[index], columns[index === 0 ? 1 : 0]];
    return isKnown && column && other ? missedIn(column, other) : '';
  }, [state, index, isKnown]);
}

function missedIn(column: Column, other: Column): string {
  const { recording } = column.variant;
  if (recording === undefined) return '';
  const { history, world } = modelOf(column);
  const commands = failedCommands(column, other, recording.until);
  const faults = skippedFaults(column.id, recording.inputs, history, world.now);
  return `${commands || unchanged(column, other)} ${faults}`.trim();
}

interface Failure {
  readonly at: Micros;
  readonly line: string;
  readonly error?: string;
}

/** A line with several commands has only the last one's status, so its output counts too. The page only has the output of recent lines. */
function failuresIn(column: Column, until: Micros): Failure[] {
  const { story, history } = modelOf(column);
  const printed = history.chains.list.flatMap(({ at, action, printed }) => {
    const error = ERROR_LINE.exec(printed)?.[0].slice(0, MAX_ERROR);
    return action.by === 'terminal' && error !== undefined ? { at, line: action.line, error } : [];
  });
  const ended = story.story().commands.filter(({ status }) => !SUCCESSES.includes(status));
  return [...printed, ...ended].filter(({ at, line }) => at <= until && !isReadOnly(line)).sort((a, b) => a.at - b.at);
}

function failedCommands(column: Column, other: Column, until: Micros): string {
  const shared = new Set(failuresIn(other, until).map(({ line }) => line));
  const [first] = failuresIn(column, until).filter(({ line }) => !shared.has(line));
  if (first === undefined) return '';
  return `“${first.line}” failed in ${column.id}${first.error === undefined ? '.' : `: ${first.error}`}`;
}

/** A real client's writes don't pass through the laptop, so they escape its edits. */
function unchanged(column: Column, other: Column): string {
  const [own = [], shared = []] = [column, other].map(({ variant }) => variant.recording && editsIn(variant.recording));
  const edits = own.filter((edit) => !shared.some((known) => deepEqual(known, edit)));
  const isIdle = edits.every(({ object, path }) => {
    const key = object.replace(/^\/apis\/apps\/v1\/namespaces\/([^/]+)\/([^/]+)/, '/registry/$2/$1');
    const [a, b] = [column, other].map((side) => modelOf(side).world.objects.get(key));
    return a && b && deepEqual(valueAt(objectOf(a), path), valueAt(objectOf(b), path));
  });
  return edits.length > 0 && isIdle
    ? `The change had no effect, so ${column.id} has the same fields as ${other.id}.`
    : '';
}
