import { useEffect, useMemo, useSyncExternalStore, type ReactNode } from 'react';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { BranchId } from '../../sim/session.ts';
import { onEscape } from '../commands/keyboard.ts';
import app from '../widgets/app.module.css';
import parts from '../widgets/parts.module.css';
import { differences } from './differences.ts';
import { spanOf, type Span } from '../../observe/selectors/measures.ts';
import { duration, instant } from '../../observe/selectors/time-text.ts';
import { scaleOf } from '../timeline/timeline-lanes.ts';
import type { Branch } from '../session/branches/branch.ts';
import type { Run } from '../session/run.ts';
import { RunContext, useRun, useTrace, useView } from '../session/use-run.ts';
import { worldAt } from '../stores/journal.ts';
import { targetId } from '../stores/view-store.ts';
import { percent } from '../timeline/line.tsx';
import { Axis, Charts, Heads, Lanes } from '../timeline/timeline.tsx';
import { toggleCharts } from '../timeline/toggle-charts.ts';
import { Boundary } from '../widgets/boundary.tsx';
import { CompareTable } from './compare-table.tsx';
import css from './compare.module.css';
import { useBranches, useBranchesState } from './use-branches.ts';

interface Side {
  readonly branch: Branch;
  readonly run: Run;
  readonly now: Micros;
}

/** Two branches on one axis, and their figures. It takes the place of the timeline and the dock. The map shows one of the two. */
export function Compare({ ids }: { readonly ids: readonly [BranchId, BranchId] }): ReactNode {
  const branches = useBranches();
  const [a, b] = [useSide(ids[0]), useSide(ids[1])];
  const span = useMemo(() => a && b && spanOf(lineOf(a), lineOf(b)), [a, b]);
  if (a === undefined || b === undefined || span === undefined) return null;
  return (
    <section
      className={css.compare}
      aria-label={`Compare ${ids[0]} and ${ids[1]}`}
      data-compare
      ref={(element) => onEscape(element, () => branches.closeCompare())}
    >
      <Head sides={[a, b]} span={span} />
      <BothLanes sides={[a, b]} span={span} />
      <CompareTable
        ids={ids}
        models={[a.run.trace.getState().live.model, b.run.trace.getState().live.model]}
        span={span}
      />
    </section>
  );
}

const lineOf = ({ branch, now }: Side) => ({ inputs: branch.recording()?.inputs ?? [], until: now });

/** Changes with each second of a branch that runs, and when it pauses. */
function useSide(id: BranchId): Side | undefined {
  const branch = useBranchesState(({ list }) => list.find((one) => one.id === id));
  const run = branch?.run;
  const now = useSyncExternalStore(run?.trace.subscribe ?? NEVER, () => {
    const { now = 0, running } = run?.trace.getState().live.status ?? {};
    return running === true ? now - (now % SECOND) : now;
  });
  return useMemo(() => branch && run && { branch, run, now }, [branch, run, now]);
}

const NEVER = () => () => undefined;

interface Props {
  readonly sides: readonly [Side, Side];
  readonly span: Span;
}

function Head({ sides, span }: Props): ReactNode {
  const branches = useBranches();
  const run = useRun();
  const [other] = sides.filter((side) => side.run !== run);
  const [shorter, longer] = sides[0].now < sides[1].now ? sides : [sides[1], sides[0]];
  const hasCharts = useView((view) => view.charts !== undefined);
  const count = useOutlines(other);
  const skipped = sides
    .map(({ branch }) => branch.skipped)
    .join(' ')
    .trim();
  const moment = useTrace(({ status }) => instant(status.now));
  useEffect(() => {
    if (document.activeElement?.checkVisibility() !== true || document.activeElement === document.body)
      document.querySelector<HTMLElement>('[data-compare] [aria-checked="true"]')?.focus();
  }, []);
  const show = (side: Side): void => {
    const { now } = run.trace.getState().status;
    branches.show(side.branch.id);
    side.run.playhead.lookAt(Math.min(now, span.until));
  };
  const catchUp = (): void => {
    branches.show(shorter.branch.id);
    shorter.run.playhead.backToNow();
    void shorter.branch.runUntil(longer.now);
  };
  return (
    <header>
      <h2>Compare</h2>
      <div className={parts.segments} role="radiogroup" aria-label="branch on the map">
        {sides.map((side) => (
          <button
            key={side.branch.id}
            type="button"
            role="radio"
            data-focus={`side ${side.branch.id}`}
            aria-checked={side.run === run}
            onClick={() => show(side)}
          >
            {side.branch.id}
          </button>
        ))}
      </div>
      <p>
        {count === undefined
          ? `${other?.branch.id} has not reached ${moment}.`
          : `At ${moment}, ${count === 0 ? 'no visible machine or Pod differs' : count === 1 ? '1 outlined item differs' : `${count} outlined items differ`} from ${other?.branch.id}.`}
        {skipped !== '' && <strong> {skipped}</strong>}
      </p>
      {longer.now - shorter.now >= SECOND && (
        <button type="button" className={app.button} onClick={catchUp}>
          Run {shorter.branch.id} until {duration(longer.now)}
        </button>
      )}
      <button type="button" className={app.button} onClick={() => toggleCharts(run)}>
        {hasCharts ? 'Lanes' : 'Metrics'}
      </button>
      <button type="button" className={app.button} onClick={() => branches.closeCompare()}>
        Close
      </button>
    </header>
  );
}

/** Outlines what differs in the other branch at the shown moment, in both views. Undefined: the other branch ends earlier. */
function useOutlines(other: Side | undefined): number | undefined {
  const run = useRun();
  const moment = useTrace(({ status: { now, running } }) => (running ? now - (now % SECOND) : now));
  const ids = useMemo(() => {
    // Two branches never pause at the very same time.
    if (other === undefined || moment > other.now + SECOND) return undefined;
    const { world, journal } = other.run.trace.getState().live.model;
    const { model, status } = run.trace.getState();
    return differences(model.world, moment >= other.now ? world : worldAt(journal, status.now)).map(targetId);
  }, [run, other, moment]);
  const selector = ids?.map(selectorOf).join() ?? '';
  useEffect(() => {
    if (selector === '') return undefined;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`${selector} { outline: 2px dashed var(--accent) !important; outline-offset: 2px; }
      g:is(${selector}) { outline-offset: -3px; }`);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    return () => void (document.adoptedStyleSheets = document.adoptedStyleSheets.filter((one) => one !== sheet));
  }, [selector]);
  return ids?.length;
}

/** One mark of the Apps view can stand for several pods. */
function selectorOf(id: string): string {
  const counted = id.startsWith('pod:') ? `,[data-pods~="${CSS.escape(id.slice('pod:'.length))}"]` : '';
  return `[data-target="${CSS.escape(id)}"]${counted}`;
}

function BothLanes({ sides, span }: Props): ReactNode {
  const run = useRun();
  const scale = scaleOf(Math.max(sides[0].now, sides[1].now));
  const hasCharts = useView((view) => view.charts !== undefined);
  return (
    <div className={css.lanes} data-charts={hasCharts}>
      {hasCharts ? (
        <Boundary part="The metrics view">
          <Charts end={scale.end} sides={sides.map((side) => ({ id: side.branch.id, run: side.run }))} />
        </Boundary>
      ) : (
        <Axis end={scale.end} step={scale.step} />
      )}
      {!hasCharts &&
        sides.map(({ branch, run: own, now }) => (
          <div
            key={branch.id}
            className={css.side}
            role="group"
            aria-label={`lanes of ${branch.id}`}
            data-shown={own === run}
          >
            <h3>
              <b>{branch.id}</b> {branch.name}
            </h3>
            <RunContext value={own}>
              <Lanes end={scale.end} second={now} />
            </RunContext>
          </div>
        ))}
      <div className={css.over}>
        <i style={{ left: percent(span.from, scale.end) }} />
      </div>
      <Heads scale={scale} now={sides.find((side) => side.run === run)?.now ?? 0} />
    </div>
  );
}
