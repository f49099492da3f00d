import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { amountText } from '../../explain/charts/kinds.ts';
import { sheetOf, subjectText, type Chart, type Sheet } from '../../explain/charts/sheet.ts';
import { mark } from '../../observe/selectors/time-text.ts';
import { choiceOf, kindOf } from '../../observe/series/choice.ts';
import { subjectOf, usualSubject } from '../../observe/series/subjects.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Run } from '../session/run.ts';
import { useRun, useTrace, useView } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import type { Model } from '../stores/trace-store.ts';
import { Flags, percent } from '../timeline/line.tsx';
import { flagsOf, placeFlags, type Flag, type PlacedFlag } from '../timeline/timeline-flags.ts';
import { chartHeight } from '../widgets/panes/frame.ts';
import { remNow } from '../widgets/panes/frame-store.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { ChartMenu } from './chart-menu.tsx';
import css from './charts.module.css';
import { leakFirst, leakingApplications } from './leak.ts';
import { Plot } from './plot.tsx';
import { useSize } from './use-size.ts';

const TICKS = 6;

const modelOf = ({ trace }: Run): Model => trace.getState().live.model;

/** The opened timeline. Its parent lays the playhead over it, and renders it again as time passes. */
export function Charts({ end }: { readonly end: Micros }): ReactNode {
  const run = useRun();
  const words = useView((view) => view.charts ?? 'on');
  const isVeiled = useVeil() === 'exercise';
  const { series } = modelOf(run);
  const sheet = useMemo(() => {
    const leaking = isVeiled ? [] : leakingApplications(modelOf(run));
    const { subject = selectedSubject(run) ?? leaking[0] ?? usualSubject(series), names } = choiceOf(words);
    const made = sheetOf(series, { subject, names, end });
    return names.length === 0 && leaking.includes(subject) ? { ...made, charts: leakFirst(made.charts) } : made;
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `until` tells that the series has changed
  }, [run, words, end, series.until, isVeiled]);
  useEffect(() => followSelection(run), [run]);
  const flags = placeFlags(isVeiled ? [] : allFlags(modelOf(run)), end);
  return (
    <div className={css.charts}>
      <div className={css.head}>
        <ChartMenu series={series} sheet={sheet} flags={flags} />
        <div className={css.axis}>
          <Flags flags={flags} end={end} />
          {Array.from({ length: TICKS }, (_, i) => (
            <time key={i} style={{ left: percent(i, TICKS) }}>
              {mark((end / TICKS) * i)}
            </time>
          ))}
        </div>
      </div>
      <Rows key={sheet.subject} sheet={sheet} flags={flags} />
    </div>
  );
}

function selectedSubject(run: Run): string | undefined {
  const { series } = modelOf(run);
  return subjectOf(series, run.trace.getState().model.world, run.view.getState().selected);
}

/** The charts stay with their subject after the selection has ended, because the inspector takes room. */
function followSelection(run: Run): () => void {
  return run.view.subscribe(({ selected, charts, set }, before) => {
    if (charts === undefined || charts !== before.charts || selected === before.selected) return;
    const next = selectedSubject(run);
    if (next === undefined) return;
    const { subject = next, names } = choiceOf(charts);
    set({ charts: [next, ...(kindOf(subject) === kindOf(next) ? names : [])].join(' ') });
  });
}

function allFlags({ history, series }: Model): Flag[] {
  const rates = series.rates.items.map(({ at, rate }): Flag => {
    const text = rate === 0 ? 'no visitors' : `${amountText(rate, 'count')} ${rate === 1 ? 'request' : 'requests'}/s`;
    return { at, kind: 'command', text };
  });
  return [...flagsOf(history), ...rates];
}

/** Shows as many charts as fit. A scroll bar would move them against the axis, so a button shows the others. */
function Rows({ sheet, flags }: { readonly sheet: Sheet; readonly flags: readonly PlacedFlag[] }): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const [turns, setTurns] = useState(0);
  const { charts, subject, end } = sheet;
  const least = chartHeight(useIsPhone(), subject) * 0.9 * remNow();
  const fitting = Math.max(1, Math.floor(useSize(element).height / least));
  const first = (turns % Math.ceil(charts.length / fitting)) * fitting;
  const shown = charts.slice(first, first + fitting);
  return (
    <div ref={element} className={css.rows}>
      {shown.length < charts.length && (
        <button type="button" className={css.more} onClick={() => setTurns(turns + 1)}>
          {charts.length - shown.length} more
        </button>
      )}
      {charts.length === 0 && (
        <p className={css.empty}>This run has no {subjectText(subject)} yet. The menu lists the available metrics.</p>
      )}
      {shown.map((chart) => (
        <div key={chart.name} className={css.row} role="group" aria-label={chart.title}>
          <Caption chart={chart} />
          <Plot chart={chart} sheet={sheet} />
        </div>
      ))}
      <div className={css.poles}>
        {charts.length > 0 &&
          flags.map(
            ({ at, kind }) => kind !== 'notice' && <i key={at} data-kind={kind} style={{ left: percent(at, end) }} />,
          )}
      </div>
    </div>
  );
}

/** The values at the playhead. */
function Caption({ chart }: { readonly chart: Chart }): ReactNode {
  const at = useTrace(({ status: { now } }) => now - (now % SECOND));
  const { says, tone } = chart.readAt(at);
  return (
    <p className={css.caption}>
      <b>{chart.title}</b>
      <span data-tone={tone} title={says}>
        {says}
      </span>
    </p>
  );
}
