// Every colour is an attribute of its element, so the drawing needs no style sheet and can become a file.
import type { ReactNode } from 'react';
import { CROWN } from '../base/icons.tsx';
import type { Relation } from './cone.ts';
import type { Item } from './episode.ts';
import type { Layout, Point, Shape } from './layout.ts';

interface Props {
  readonly layout: Layout;
  readonly relations: ReadonlyMap<Item, Relation>;
  /** The number of the chosen step. */
  readonly chosen?: number | undefined;
  /** Pixels of one unit of the layout. */
  readonly zoom?: number;
  readonly choose?: (step: number) => void;
}

const FONT = "'Fira Sans', Helvetica, Arial, sans-serif";
const OPACITY: Readonly<Record<Relation, number>> = { caused: 1, known: 0.5, concurrent: 0.2 };
const BURST = 'M-6-6 6 6M6-6-6 6M0-8V8M-8 0H8';

export function Drawing({ layout, relations, chosen, zoom = 1, choose }: Props): ReactNode {
  const { width, height, font, title, start, isLow, shapes, others } = layout;
  const relation = ({ item }: Shape): Relation => relations.get(item) ?? 'caused';
  return (
    <svg
      viewBox={`0 0 ${width} ${height}`}
      width={width * zoom}
      height={height * zoom}
      role="img"
      aria-label={title}
      fontFamily={FONT}
      fontSize={font}
      fill="var(--ink)"
    >
      <rect width={width} height={height} fill="var(--panel)" />
      {!isLow && (
        <text x={16} y={32} fontSize={22} fontWeight={500}>
          {title}
          <tspan dx={14} fontSize={font} fontWeight={400} fill="var(--ink-3)">
            from {start}
          </tspan>
        </text>
      )}
      <Axis layout={layout} />
      <Lanes layout={layout} />
      {others.map((shape, i) => (
        <Other key={i} points={shape.points} relation={relation(shape)} title={shape.item.says} />
      ))}
      {shapes.map((shape, i) => (
        <g key={i} data-step={i} opacity={OPACITY[relation(shape)]} onClick={() => choose?.(i)}>
          <title>{shape.item.says}</title>
          <polyline
            points={pointsOf(shape.points)}
            fill="none"
            stroke="var(--accent)"
            strokeOpacity={i === chosen ? 0.3 : 0}
            strokeWidth={shape.item.kind === 'arrow' ? 14 : 28}
            strokeLinecap="round"
          />
          <Step shape={shape} />
        </g>
      ))}
      <TermNames layout={layout} />
      {shapes.map((shape, i) => (
        <StepLabel key={i} shape={shape} isFaint={relation(shape) !== 'caused'} />
      ))}
      {!isLow && <Legend y={height - 18} />}
    </svg>
  );
}

const pointsOf = (points: readonly Point[]): string =>
  points.map(([x, y]) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ');

function Axis({ layout: { gaps, ticks, top, bottom, font } }: { readonly layout: Layout }): ReactNode {
  return (
    <g textAnchor="middle" fontSize={Math.max(12, font - 1)}>
      {gaps.map(({ x, width, lasts, name }) => (
        <g key={x} data-gap>
          <rect x={x + 2} y={top} width={Math.max(0, width - 4)} height={bottom - top} fill="var(--sunken)" />
          <text x={x + width / 2} y={top - font - 4} fontWeight={500}>
            ⋯ {lasts}
          </text>
          {width > name.length * font * 0.45 && (
            <text x={x + width / 2} y={top - 4} fill="var(--ink-2)">
              {name}
            </text>
          )}
        </g>
      ))}
      {ticks.map(({ x, text }) => (
        <g key={x}>
          <line x1={x} x2={x} y1={top} y2={bottom + 4} stroke="var(--line)" />
          <text x={x} y={bottom + font + 4} fill="var(--ink-3)">
            {text}
          </text>
        </g>
      ))}
    </g>
  );
}

function Lanes({ layout: { lanes, terms, left, right, font } }: { readonly layout: Layout }): ReactNode {
  return (
    <>
      {lanes.map(({ id, name, host, y }) => (
        <g key={id} data-lane={id} {...{ translate: 'no' }}>
          <line x1={left} x2={right} y1={y} y2={y} stroke="var(--line-strong)" strokeWidth={1.5} />
          <text x={16} y={host === '' ? y + font / 3 : y - 2} fontSize={font + 1} fontWeight={500}>
            {name}
          </text>
          <text x={16} y={y + font} fill="var(--ink-3)">
            {host}
          </text>
        </g>
      ))}
      {terms.map(({ x, y, width, term }, i) => (
        <rect
          key={i}
          x={x}
          y={y - font * 0.75}
          width={Math.max(0, width)}
          height={font * 1.5}
          fill={`var(--term-${term % 4})`}
          stroke={`var(--term-${term % 4}-mark)`}
        />
      ))}
    </>
  );
}

/** The number of a term stands where a lane enters it, and a crown where a member begins to lead. */
function TermNames({ layout: { terms, font, left, right } }: { readonly layout: Layout }): ReactNode {
  return terms.map(({ x, y, width, term, leads }, i) => {
    const isLast = x > left && x + width >= right;
    const start = isLast ? right - 72 : x + 5;
    // Steps fill the middle of a lane, so only its ends have room.
    if (x > left && !isLast) return null;
    return (
      <g key={i} data-term={term} data-leads={leads}>
        <text x={start} y={y + font * 0.3} fontSize={font - 2} fill="var(--ink-2)">
          term {term}
        </text>
        {leads && <path d={CROWN} transform={`translate(${start + 48} ${y - 7}) scale(1.7)`} />}
      </g>
    );
  });
}

function Other({
  points,
  relation,
  title,
}: {
  readonly points: readonly Point[];
  readonly relation: Relation;
  readonly title?: string;
}): ReactNode {
  const isKnown = relation === 'known';
  return (
    <polyline
      data-relation={relation}
      points={pointsOf(points)}
      fill="none"
      stroke="var(--ink-3)"
      strokeOpacity={isKnown ? 0.35 : 0.45}
      strokeWidth={isKnown ? 1.8 : 1.2}
      strokeDasharray={isKnown ? undefined : '2 4'}
    >
      {title !== undefined && <title>{title}</title>}
    </polyline>
  );
}

function Step({ shape: { item, points, stall } }: { readonly shape: Shape }): ReactNode {
  const [x1 = 0, y1 = 0] = points[0] ?? [];
  const [x, y] = points.at(-1) ?? [x1, y1];
  if (item.kind === 'fsync')
    return <rect x={x1} y={y - 4} width={Math.max(2, x - x1)} height={8} rx={2} fill="var(--ink-2)" />;
  if (item.kind === 'crown') return <path d={CROWN} transform={`translate(${x - 12} ${y - 10}) scale(2.4)`} />;
  if (item.kind !== 'arrow')
    return (
      <path
        d="M0-9 9 0 0 9-9 0Z"
        transform={`translate(${x} ${y})`}
        fill={item.kind === 'fault' ? 'var(--fault-mark)' : 'var(--ink)'}
      />
    );
  const colour = `var(--${item.hue}-edge)`;
  return (
    <g stroke={colour} strokeWidth={2.2} fill="none">
      {stall !== undefined && (
        <polyline
          points={pointsOf([stall, [stall[0] + 8, y1 + Math.sign(y - y1) * 16], [x1, y1 + Math.sign(y - y1) * 16]])}
          strokeDasharray="6 5"
        />
      )}
      <polyline points={pointsOf(points)} />
      {item.via !== undefined && (
        <rect x={(points[1]?.[0] ?? 0) - 5} y={(points[1]?.[1] ?? 0) - 5} width={10} height={10} fill="var(--panel)" />
      )}
      {item.isLost ? (
        <path data-lost d={BURST} transform={`translate(${x} ${y})`} stroke="var(--fault-mark)" />
      ) : (
        <circle cx={x} cy={y} r={4.5} fill={item.isAnswer ? 'var(--panel)' : colour} />
      )}
    </g>
  );
}

function StepLabel({
  shape: { item, label },
  isFaint,
}: {
  readonly shape: Shape;
  readonly isFaint: boolean;
}): ReactNode {
  if (label === undefined) return null;
  const colour =
    item.kind === 'arrow' ? `var(--${item.hue}-edge)` : item.kind === 'fault' ? 'var(--fault)' : 'var(--ink)';
  return (
    <text
      x={label.x + label.width / 2}
      y={label.y}
      dy="0.35em"
      textAnchor="middle"
      fill={isFaint ? 'var(--ink-3)' : colour}
      fontWeight={isFaint || item.kind === 'arrow' ? 400 : 500}
      stroke="var(--panel)"
      strokeWidth={4}
      strokeLinejoin="round"
      paintOrder="stroke"
      pointerEvents="none"
    >
      {label.text}
    </text>
  );
}

const LINE: readonly Point[] = [
  [0, 0],
  [26, 0],
];
const ink = { stroke: 'var(--ink-2)', strokeWidth: 2.2 };

const KEYS: readonly (readonly [x: number, text: string, mark: ReactNode])[] = [
  [16, 'caused it', <path key="" d="M0 0H26" {...ink} />],
  [146, 'could have known of it', <Other key="" points={LINE} relation="known" />],
  [340, 'concurrent, or later', <Other key="" points={LINE} relation="concurrent" />],
  [492, 'request', <circle key="" cx={20} r={4.5} fill="var(--ink-2)" {...ink} />],
  [582, 'response', <circle key="" cx={20} r={4.5} fill="none" {...ink} />],
  [684, 'lost', <path key="" d={BURST} transform="translate(18 0)" {...ink} stroke="var(--fault-mark)" />],
  [764, 'stalled', <path key="" d="M0 0H26" strokeDasharray="6 5" {...ink} />],
  [852, 'leader', <path key="" d={CROWN} transform="translate(10 -7) scale(1.6)" />],
];

function Legend({ y }: { readonly y: number }): ReactNode {
  return KEYS.map(([x, text, mark]) => (
    <g key={text} transform={`translate(${x} ${y})`}>
      {mark}
      <text x={33} y={5} fontSize={14} fill="var(--ink-2)">
        {text}
      </text>
    </g>
  ));
}
