import { memo, useEffect, useMemo, useRef, type ReactNode } from 'react';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { amountText, type Appearance } from '../../explain/charts/kinds.ts';
import { DASHES, HEADROOM, shapeOf } from '../../explain/charts/shape.ts';
import type { Chart, Sheet } from '../../explain/charts/sheet.ts';
import { chartText } from '../../explain/charts/texts.ts';
import { useTheme } from '../base/theme.ts';
import { percent } from '../timeline/line.tsx';
import { remNow } from '../widgets/panes/frame-store.ts';
import css from './charts.module.css';
import { useSize } from './use-size.ts';

/** The height of a line's name, in rem. */
const LABEL = 0.875;

export const paint = (token: string): string =>
  getComputedStyle(document.documentElement).getPropertyValue(`--${token}`).trim();

/** The lines of a chart with their names. The timeline draws the axis and takes the pointer. */
export const Plot = memo(function Plot({ chart, sheet }: { readonly chart: Chart; readonly sheet: Sheet }): ReactNode {
  const holder = useRef<HTMLDivElement>(null);
  const drawn = useRef<{ readonly looks: string; readonly plot: uPlot }>(undefined);
  const { width, height } = useSize(holder);
  const theme = useTheme();
  const { lines, highest, labels } = useMemo(() => shapeOf(chart, (LABEL * remNow()) / height), [chart, height]);
  const { step, until, end } = sheet;
  useEffect(() => {
    if (holder.current === null || width === 0) return;
    const looks = [theme, width, height, ...lines.map(({ colour, style }) => colour + style)].join();
    if (drawn.current?.looks !== looks) {
      drawn.current?.plot.destroy();
      drawn.current = { looks, plot: new uPlot(optionsOf(lines, width, height), undefined, holder.current) };
    }
    const { plot } = drawn.current;
    const times = Array.from({ length: Math.ceil(until / step) + 1 }, (_, i) => i * step);
    // A value holds until the next step, so a line needs one more point before each gap.
    const rows = lines.map(({ values, style }) =>
      times.map((_, i) => values[i] ?? (style === 'bar' ? null : (values[i - 1] ?? null))),
    );
    plot.batch(() => {
      plot.setData([times, ...rows], false);
      plot.setScale('x', { min: 0, max: end });
      // A line at zero needs room for its width.
      plot.setScale('y', { min: (-2 * (highest || 1)) / height, max: (highest || 1) * HEADROOM });
    });
  }, [lines, highest, step, until, end, theme, width, height]);
  useEffect(
    () => () => {
      drawn.current?.plot.destroy();
      drawn.current = undefined;
    },
    [],
  );
  return (
    <div className={css.plot} role="img" aria-label={chartText(chart, step)}>
      <div ref={holder} className={css.canvas} style={{ clipPath: `inset(0 ${percent(end - until, end)} 0 0)` }} />
      <span className={css.highest}>
        {lines.length === 0 ? 'No data yet.' : highest > 0 && amountText(highest, chart.unit)}
      </span>
      {labels.map(({ line: { name, colour, style }, value, y }) => (
        <span key={name} className={css.label} style={{ left: percent(until, end), top: percent(y, 1) }}>
          <i data-style={style} style={{ color: `var(--${colour})` }} />
          <span translate="no">{name}</span>
          <b>{value}</b>
        </span>
      ))}
    </div>
  );
});

function optionsOf(lines: readonly Appearance[], width: number, height: number): uPlot.Options {
  const hidden = { show: false };
  const series = lines.map(({ colour, style }): uPlot.Series => {
    const paths =
      style === 'bar'
        ? uPlot.paths.bars?.({ align: 1, size: [width > 600 ? 0.85 : 1] })
        : uPlot.paths.stepped?.({ align: 1, alignGaps: 0 });
    const dash = DASHES[style].map((length) => length * devicePixelRatio);
    const look =
      style === 'bar'
        ? { fill: paint(colour), width: 0 }
        : { stroke: paint(colour), width: style === 'solid' ? 2 : 1.5, dash };
    return { ...look, ...(paths && { paths }), points: hidden };
  });
  return {
    width,
    height,
    series: [{}, ...series],
    scales: { x: { time: false, auto: false }, y: { auto: false } },
    axes: [hidden, hidden],
    padding: [0, 0, 0, 0],
    legend: hidden,
    cursor: hidden,
  };
}
