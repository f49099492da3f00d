import { useEffect, useEffectEvent, useMemo, useRef, type ReactNode } from 'react';
import { isIn, keyOf, takeKeys, TEXT_FIELDS } from '../commands/keyboard.ts';
import { chainOfCommand, commandText } from './follow.ts';
import type { FollowStep } from '../../observe/model/follow-step.ts';
import { span } from '../../observe/selectors/time-text.ts';
import type { Run } from '../session/run.ts';
import { useRun, useTrace, useView } from '../session/use-run.ts';
import { isPast } from '../stores/trace-store.ts';
import { ask } from '../widgets/panes/ask.ts';
import css from './follow.module.css';

/** Updates of the present between two looks for new steps. There are about ten per second. */
const BEATS = 5;

/** One step of a command's chain at a time, with Back and Next. The cluster goes on meanwhile, so the chain can grow. */
export function FollowBar(): ReactNode {
  const run = useRun();
  const id = useView((view) => view.follow?.command);
  const shown = useView((view) => view.follow?.step);
  const beat = useTrace(({ live }) => (live.status.running ? Math.floor(live.beat / BEATS) : -live.beat));
  const { model } = run.trace.getState().live;
  // eslint-disable-next-line react-hooks/exhaustive-deps -- the model is mutable: the beat tells that it changed
  const chain = useMemo(() => chainOfCommand(model, id), [model, id, beat]);
  const steps: readonly FollowStep[] = chain.steps;
  const index = Math.max(
    0,
    steps.findIndex(({ key }) => key === shown?.key),
  );
  const step = steps[index];
  const move = (by: number): void => show(run, id, steps[index + by] ?? step);
  useEffect(() => {
    if (step?.key !== shown?.key || step?.at !== shown?.at) show(run, id, step);
  }, [run, id, step, shown]);
  useEnd(run);
  useKeys(run, move);
  const next = useRef<HTMLButtonElement>(null);
  useEffect(() => next.current?.focus(), []);
  return (
    <div className={`${css.follow} ${step?.bad === true ? css.bad : ''}`} role="group" aria-label="Follow my command">
      <div className={css.chain}>
        <CommandChoice id={id} />
        <ol aria-label="steps">
          {steps.map(({ key, part }) => (
            <li key={key} aria-current={key === step?.key ? 'step' : undefined}>
              {part}
            </li>
          ))}
        </ol>
      </div>
      <p role="status">{'reason' in chain ? chain.reason : step?.says}</p>
      {step !== undefined && (
        <small>
          {index + 1} of {steps.length}
          <br />
          {index === 0 ? 'start' : `after ${span(step.at - (steps[0]?.at ?? 0))}`}
        </small>
      )}
      <button type="button" aria-keyshortcuts="ArrowLeft" aria-disabled={index === 0} onClick={() => move(-1)}>
        Back
      </button>
      <button
        ref={next}
        type="button"
        className={css.next}
        aria-keyshortcuts="ArrowRight"
        aria-disabled={index >= steps.length - 1}
        onClick={() => move(1)}
      >
        Next
      </button>
      {id !== undefined && (
        <button type="button" onClick={() => askCommit(run, id)}>
          Did it commit?
        </button>
      )}
      <button type="button" aria-keyshortcuts="Escape" onClick={() => close(run)}>
        Close
      </button>
    </div>
  );
}

/** A button may type several commands, and users often read the state after a change. So earlier commands are on offer, too. */
function CommandChoice({ id }: { readonly id: string | undefined }): ReactNode {
  const { view, trace } = useRun();
  const { list } = trace.getState().live.model.history.chains;
  if (list.length === 0) return null;
  return (
    <select
      aria-label="command"
      value={id ?? ''}
      onChange={({ target }) => view.getState().set({ follow: { command: target.value } })}
    >
      {!list.some((command) => command.id === id) && <option value={id ?? ''}>Choose a command</option>}
      {list.toReversed().map((command) => (
        <option translate="no" key={command.id} value={command.id}>
          {commandText(command)}
        </option>
      ))}
    </select>
  );
}

function show({ view, playhead }: Run, command: string | undefined, step: FollowStep | undefined): void {
  view.getState().set({ follow: { command, step }, ...(step === undefined ? {} : { mode: 'machines' }) });
  if (step === undefined) playhead.backToNow();
  else playhead.lookAt(step.at);
}

function askCommit(run: Run, id: string): void {
  close(run);
  ask(run, { kind: 'command', id });
}

function close({ view, playhead }: Run): void {
  view.getState().set({ follow: undefined });
  playhead.backToNow();
  document.querySelector<HTMLElement>('[data-follow]')?.focus();
}

/** The steps end when the map shows another moment: the user has moved the playhead, or gone back to now. */
function useEnd({ trace, view }: Run): void {
  useEffect(
    () =>
      trace.subscribe((state) => {
        const { follow, set } = view.getState();
        const at = follow?.step?.at;
        if (at !== undefined && (isPast(state) ? state.status.now !== Math.round(at) : state.status.now > at))
          set({ follow: undefined });
      }),
    [trace, view],
  );
}

const OWN_KEYS = `${TEXT_FIELDS}, input, select, [role="slider"], [role="separator"]`;

function useKeys(run: Run, move: (by: number) => void): void {
  const press = useEffectEvent((event: KeyboardEvent): boolean => {
    const key = isIn(event, OWN_KEYS) ? undefined : keyOf(event);
    if (key === 'Escape') close(run);
    else if ((key === 'ArrowLeft' || key === 'ArrowRight') && !isIn(event, '[role="tab"]'))
      move(key === 'ArrowRight' ? 1 : -1);
    else return false;
    return true;
  });
  useEffect(() => takeKeys('mode', (event) => press(event)), []);
}
