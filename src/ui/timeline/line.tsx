import { memo, type ReactNode } from 'react';
import { WRITE_BUCKET } from '../../observe/model/history.ts';
import { flagsOf, labelThatFits, placeFlags, type PlacedFlag } from './timeline-flags.ts';
import { visitBars } from './timeline-lanes.ts';
import { ComponentIcon } from '../base/icons.tsx';
import { useIsFirstScreen } from '../examples/opening.ts';
import { useRun } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import { useCharacters } from './use-characters.ts';
import css from './timeline.module.css';

export const percent = (at: number, end: number): string => `${((at / end) * 100).toFixed(3)}%`;

/** The run in one line: flags for what happened, above the visits. Draws at most four times per second of virtual time. */
export const Line = memo(function Line({ end }: { readonly end: number; readonly second: number }): ReactNode {
  const { model, status } = useRun().trace.getState().live;
  const visits = visitBars(model.history, end);
  const isFirstScreen = useIsFirstScreen();
  const flags = useVeil() === 'exercise' || isFirstScreen ? [] : flagsOf(model.history);
  const present = (status.now / end) * 360;
  // Early in a run, a bucket of requests spans several bars. Gaps between them would look like outages.
  const servedWidth = 2 * Math.ceil((WRITE_BUCKET / end) * 180);
  return (
    <div className={css.lane}>
      <span className={css.name}>Timeline</span>
      <div className={css.track}>
        <svg className={css.strip} viewBox="0 0 360 10" preserveAspectRatio="none" shapeRendering="crispEdges">
          <rect className={css.ground} y={7} width={360} height={1} />
          <rect className={css.ground} y={6} width={present} height={3} />
          {visits.map(({ x, slow, failed }) =>
            failed > 0 ? (
              <rect key={x} className={css.failed} x={x} width={1.4} height={10} />
            ) : slow > 0 ? (
              <rect key={x} className={css.slow} x={x} y={2} width={2} height={8} />
            ) : (
              <rect
                key={x}
                className={css.answered}
                x={x}
                y={5}
                width={Math.max(0, Math.min(servedWidth, present - x))}
                height={5}
              />
            ),
          )}
        </svg>
        <Flags flags={placeFlags(flags, end)} end={end} />
      </div>
    </div>
  );
});

export function Flags({ flags, end }: { readonly flags: readonly PlacedFlag[]; readonly end: number }): ReactNode {
  const [width, measure] = useCharacters();
  return (
    <div ref={measure} className={css.flags}>
      {flags.map((flag) => (
        <span
          key={`${flag.at} ${flag.text}`}
          className={css.flag}
          data-kind={flag.kind}
          style={{ left: percent(flag.at, end) }}
        >
          {flag.program !== undefined && <ComponentIcon program={flag.program} />}
          {labelThatFits(flag, end, width)}
        </span>
      ))}
    </div>
  );
}
