import { memo, useMemo, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import { TIMELINE } from '../widgets/panes/frame.ts';
import { openPanel, resizePanel } from '../widgets/panes/frame-store.ts';
import { Icon } from '../base/icons.tsx';
import { FAULTS } from '../selectors/fault-kinds.ts';
import { instant, mark } from '../../observe/selectors/time-text.ts';
import { lanesOf, phaseAreas, scaleOf, visitsNear, type Scale } from './timeline-lanes.ts';
import { useIsUntouched, useRun, useTrace, useView } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import { isPast } from '../stores/trace-store.ts';
import { useSlowNow } from '../session/use-world.ts';
import { Line, percent } from './line.tsx';
import css from './timeline.module.css';
import { useCharacters } from './use-characters.ts';
import { NeedsHistory } from '../widgets/needs-history.tsx';
import { toggleCharts } from './toggle-charts.ts';
import { Boundary, late } from '../widgets/boundary.tsx';

export const Charts = late(async () => (await import('../charts/charts.tsx')).Charts);

const inNote = (message: ReactNode): ReactNode => <div className={css.note}>{message}</div>;

/** The whole run up to the present. Selecting an earlier moment shows the cluster at that time. */
export function Timeline({ lanes }: { readonly lanes: boolean }): ReactNode {
  const run = useRun();
  const hasCharts = useView((view) => view.charts !== undefined);
  const offersLanes = !useIsUntouched() || lanes;
  const now = useSlowNow();
  const scale = useMemo(() => scaleOf(now), [now]);
  const second = Math.floor(now / 250_000);
  return (
    <section className={`${css.timeline} ${hasCharts ? css.charted : lanes ? '' : css.low}`} aria-label="timeline">
      {hasCharts && (
        <Boundary part="The metrics view" loading={inNote('Loading the metrics…')} frame={inNote}>
          <NeedsHistory>
            <Charts end={scale.end} />
          </NeedsHistory>
        </Boundary>
      )}
      {!hasCharts && lanes && <Axis end={scale.end} step={scale.step} />}
      {!hasCharts && (lanes ? <Lanes end={scale.end} second={second} /> : <Line end={scale.end} second={second} />)}
      <Heads scale={scale} now={now} />
      {/* The controls of branches load late, and draw themselves into this element. */}
      <div id="timeline-tools" />
      {!hasCharts && offersLanes && (
        <button
          type="button"
          className={`${css.expand} ${css.lanesButton}`}
          aria-expanded={lanes}
          onClick={() => resizePanel('timeline', lanes ? TIMELINE.line : TIMELINE.allLanes)}
        >
          {lanes ? 'One line' : 'All lanes'}
        </button>
      )}
      <button
        type="button"
        className={css.expand}
        aria-expanded={hasCharts}
        aria-label={hasCharts ? 'Close the metrics' : undefined}
        onClick={() => toggleCharts(run)}
      >
        {hasCharts ? 'Close' : 'Metrics'}
      </button>
    </section>
  );
}

/** Shows or hides the timeline in the layouts that start without it. */
export function TimelineButton({ isOpen }: { readonly isOpen: boolean }): ReactNode {
  const { view } = useRun();
  const toggle = (): void => {
    view.getState().set({ charts: undefined });
    openPanel('timeline', !isOpen);
  };
  return (
    <button type="button" aria-expanded={isOpen} onClick={toggle}>
      Timeline
      <Icon name="down" />
    </button>
  );
}

export const Axis = memo(function Axis({ end, step }: { readonly end: number; readonly step: number }): ReactNode {
  const marks: number[] = [];
  for (let at = 0; at < end; at += step) marks.push(at);
  return (
    <div className={css.lane}>
      <span className={css.name} />
      <div className={css.track}>
        {marks.map((at) => (
          <span key={at} className={css.tick} style={{ left: percent(at, end) }}>
            {mark(at)}
          </span>
        ))}
      </div>
    </div>
  );
});

const TERM = [css.t0, css.t1, css.t2, css.t3];

/** Draws at most four times per second of virtual time. */
export const Lanes = memo(function Lanes({ end }: { readonly end: number; readonly second: number }): ReactNode {
  const run = useRun();
  const { model, status } = run.trace.getState().live;
  const [width, measure] = useCharacters();
  const lanes = lanesOf(model.history, status.now, end, width);
  const faults = useVeil() === 'exercise' ? [] : lanes.faults;
  const areas = phaseAreas(model.phases, status.now, end);
  return (
    <>
      <Lane name="faults">
        <div ref={measure} className={css.flags} />
        {faults.map((span) => {
          const kind = FAULTS.find((fault) => fault.name === span.verb);
          return (
            <span
              key={`${span.id} ${span.at}`}
              className={span.verb === 'monkey' ? css.monkey : css.fault}
              title={span.text}
              style={{ left: percent(span.at, end), width: percent(span.until - span.at, end) }}
            >
              {kind !== undefined && <Icon name={kind.icon} />}
              {span.roomy && span.verb !== 'monkey' && <span className={css.text}>{span.text}</span>}
            </span>
          );
        })}
      </Lane>
      <Lane name="elections">
        {lanes.elections.map((span) => (
          <span
            key={`${span.term} ${span.at}`}
            className={`${css.term} ${TERM[span.term % 4]}`}
            title={`term ${span.term}, ${span.host}`}
            style={{ left: percent(span.at, end), width: percent(span.until - span.at, end) }}
          >
            <span className={css.text}>{span.label}</span>
          </span>
        ))}
      </Lane>
      <Lane name="writes">
        <svg className={`${css.spark} ${css.writes}`} viewBox="0 0 360 16" preserveAspectRatio="none">
          {lanes.writes.map((bar) => (
            <rect key={bar.x} x={bar.x} y={16 - bar.height} width={1.44} height={bar.height} />
          ))}
        </svg>
      </Lane>
      {lanes.visits.length > 0 && (
        <Lane name="visitors">
          <svg className={css.spark} viewBox="0 0 360 16" preserveAspectRatio="none">
            {lanes.visits.map(({ x, answered, slow, failed }) => (
              <g key={x}>
                {answered > 0 && <rect className={css.answered} x={x} y={10} width={1.44} height={6} />}
                {slow > 0 && <rect className={css.slow} x={x} y={5} width={1.44} height={answered > slow ? 5 : 11} />}
                {failed > 0 && <rect className={css.failed} x={x} y={0} width={2} height={answered > 0 ? 8 : 16} />}
              </g>
            ))}
          </svg>
        </Lane>
      )}
      <Lane name="Pod phases" tall>
        <svg className={css.spark} viewBox="0 0 360 16" preserveAspectRatio="none">
          {areas.map((area) => (
            <path key={area.shape} className={css[area.shape]} d={area.path} />
          ))}
        </svg>
      </Lane>
    </>
  );
});

function Lane({
  name,
  tall,
  children,
}: {
  readonly name: string;
  readonly tall?: boolean;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <div className={`${css.lane} ${tall === true ? css.tall : ''}`} data-lane={name}>
      <span className={css.name}>{name}</span>
      <div className={css.track}>{children}</div>
    </div>
  );
}

/** The playhead and the present. Dragging or the arrow keys move the playhead to the past. */
export function Heads({ scale, now }: { readonly scale: Scale; readonly now: number }): ReactNode {
  const run = useRun();
  const moment = useTrace((state) => (isPast(state) ? state.status.now : undefined));
  const at = moment ?? now;
  const visits = (moment: number): string => visitsNear(run.trace.getState().live.model.history, moment, scale.end);
  const scrub = (event: PointerEvent<HTMLElement>): void => {
    const { currentTarget: heads, pointerId } = event;
    const box = heads.getBoundingClientRect();
    const pointed = ((event.clientX - box.left) / box.width) * scale.end;
    if (event.type === 'pointerdown') heads.setPointerCapture(pointerId);
    else if (!heads.hasPointerCapture(pointerId)) {
      heads.title = visits(pointed);
      return;
    }
    run.playhead.lookAt(pointed);
  };
  const key = (event: KeyboardEvent): void => {
    const step = event.shiftKey ? 10_000_000 : 500_000;
    const to = {
      ArrowLeft: at - step,
      ArrowRight: at + step,
      PageDown: at - 10_000_000,
      PageUp: at + 10_000_000,
      Home: 0,
      End: now,
    }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    run.playhead.lookAt(to);
  };
  return (
    <div
      className={css.heads}
      role="slider"
      tabIndex={0}
      aria-label="playhead"
      aria-valuemin={0}
      aria-valuemax={Math.round(now / 1_000)}
      aria-valuenow={Math.round(at / 1_000)}
      aria-valuetext={[instant(at), visits(at)].filter((text) => text !== '').join(', ')}
      onPointerDown={scrub}
      onPointerMove={scrub}
      onKeyDown={key}
    >
      <i className={css.future} style={{ left: percent(now, scale.end) }} />
      {moment !== undefined && (
        <>
          <i className={css.later} style={{ left: percent(at, scale.end), width: percent(now - at, scale.end) }} />
          <span className={`${css.head} ${css.present}`} style={{ left: percent(now, scale.end) }} />
        </>
      )}
      <span className={css.head} style={{ left: percent(at, scale.end) }} />
    </div>
  );
}
