import { useEffect, useMemo, useRef, type ReactNode } from 'react';
import { recentRequests } from '../../observe/selectors/recent-requests.ts';
import { chainOfCalls } from './call-chain.ts';
import { chainOfCommand, commandText } from './follow.ts';
import type { FollowStep } from '../../observe/model/follow-step.ts';
import { span } from '../../observe/selectors/time-text.ts';
import type { Run } from '../session/run.ts';
import { useRun, useTrace, useView } from '../session/use-run.ts';
import type { Followed } from '../stores/view-store.ts';
import { isPast, type Model } from '../stores/trace-store.ts';
import { ask } from '../widgets/panes/ask.ts';
import css from './follow.module.css';
import { JOURNEYS, stopFollowing, viewFor } from './open.ts';
import { chainOfRequest } from './request-chain.ts';
import { Stepper } from './stepper.tsx';

/** Updates of the present between two looks for new steps. There are about ten per second. */
const BEATS = 5;

const MAX_REQUESTS = 20;

const CHAINS = { command: chainOfCommand, request: chainOfRequest, calls: chainOfCalls };

/** One step of a journey at a time, on the map or inside its component. The cluster goes on meanwhile, so a command's chain can grow. */
export function FollowBar({ kind, id: chosen, step: shown }: Followed): ReactNode {
  const run = useRun();
  const isZoomed = useView((view) => view.inside !== undefined);
  const beat = useTrace(({ live }) => (live.status.running ? Math.floor(live.beat / BEATS) : -live.beat));
  const { model } = run.trace.getState().live;
  const id = chosen ?? subjectsOf(model, kind).latest;
  // A request's steps stay, even after newer traffic has displaced its records.
  const version = kind === 'command' ? beat : 0;
  const view = useView(({ mode }) => viewFor(kind, mode));
  const chain = useMemo(
    () => CHAINS[view === 'calls' ? view : kind](model, id),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the model is mutable: the version tells that it changed
    [model, kind, view, id, version],
  );
  const steps: readonly FollowStep[] = chain.steps;
  const index = Math.max(
    0,
    steps.findIndex(({ key }) => key === shown?.key),
  );
  const step = steps[index];
  const move = (by: number): void => show(run, { kind, id, step: steps[index + by] ?? step });
  useEffect(() => {
    if (step?.key !== shown?.key || step?.at !== shown?.at) show(run, { kind, id, step });
  }, [run, kind, id, step, shown]);
  usePlayhead(run);
  const zoom = (): void => run.view.getState().set({ inside: isZoomed ? undefined : step?.inside });
  const next = useRef<HTMLButtonElement>(null);
  useEffect(() => next.current?.focus(), []);
  return (
    <div className={`${css.follow} ${step?.bad === true ? css.bad : ''}`} role="group" aria-label={JOURNEYS[kind]}>
      <div className={css.chain}>
        <SubjectChoice kind={kind} id={id} />
        <ol aria-label="steps">
          {steps.map(({ key, part, label = part }) => (
            <li key={key} aria-current={key === step?.key ? 'step' : undefined}>
              {label}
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
      <Stepper
        canGoBack={index > 0}
        canGoOn={index < steps.length - 1}
        move={move}
        onEscape={() => (isZoomed ? zoom() : stopFollowing(run))}
        nextRef={next}
      />
      <button type="button" aria-disabled={!isZoomed && !step?.inside} onClick={zoom}>
        {isZoomed ? 'Show the map' : 'Look inside'}
      </button>
      {kind === 'command' && id !== undefined && (
        <button type="button" onClick={() => askCommit(run, id)}>
          Did it commit?
        </button>
      )}
      <button type="button" aria-keyshortcuts="Escape" onClick={() => stopFollowing(run)}>
        Close
      </button>
    </div>
  );
}

function subjectsOf(model: Model, kind: Followed['kind']): ReturnType<typeof recentRequests> {
  if (kind === 'request') return recentRequests(model, MAX_REQUESTS);
  const listed = model.history.chains.list
    .toReversed()
    .map((command) => ({ id: command.id, label: commandText(command) }));
  return { listed, latest: listed[0]?.id };
}

/** A button may type several commands, and users often read the state after a change. So earlier ones are on offer, too. */
function SubjectChoice({ kind, id }: Followed): ReactNode {
  const { view, trace } = useRun();
  const { listed } = subjectsOf(trace.getState().live.model, kind);
  if (listed.length === 0) return null;
  return (
    <select
      aria-label={kind}
      value={id ?? ''}
      onChange={({ target }) => view.getState().set({ follow: { kind, id: target.value } })}
    >
      {!listed.some((subject) => subject.id === id) && <option value={id ?? ''}>{`Choose another ${kind}`}</option>}
      {listed.map((subject) => (
        <option translate="no" key={subject.id} value={subject.id}>
          {subject.label}
        </option>
      ))}
    </select>
  );
}

function show(run: Run, follow: Followed): void {
  const { inside, mode, set } = run.view.getState();
  set({ follow, mode: viewFor(follow.kind, mode), inside: inside && follow.step?.inside });
  movePlayhead(run);
}

/** The map shows the step's moment. A cutaway tells the component's whole part, which may end later, so it needs the present. */
function movePlayhead({ view, playhead }: Run): void {
  const { follow, inside } = view.getState();
  if (follow?.step === undefined || inside) playhead.backToNow();
  else playhead.lookAt(follow.step.at);
}

function askCommit(run: Run, id: string): void {
  stopFollowing(run);
  ask(run, { kind: 'command', id });
}

/** The journey ends when the map shows another moment: the user has moved the playhead, or gone back to now. */
function usePlayhead(run: Run): void {
  useEffect(() => run.view.subscribe((now, before) => !now.inside !== !before.inside && movePlayhead(run)), [run]);
  useEffect(
    () =>
      run.trace.subscribe((state) => {
        const { follow, inside, set } = run.view.getState();
        const at = inside ? undefined : follow?.step?.at;
        if (at !== undefined && (isPast(state) ? state.status.now !== Math.round(at) : state.status.now > at))
          set({ follow: undefined });
      }),
    [run],
  );
}
