import { Fragment, memo, type ReactNode } from 'react';
import { workloadOf } from '../../explain/subject.ts';
import { colourOf } from '../../observe/model/colours.ts';
import { STAND_IN, type PodMarks } from '../../observe/selectors/pod-marks.ts';
import { counted } from '../../observe/selectors/words.ts';
import { Icon, type IconName } from '../base/icons.tsx';
import { marksOnPods, markWords } from '../selectors/fault-marks.ts';
import { statusText, type ShownPod } from '../selectors/pod-status.ts';
import { useIsAnswering } from '../session/use-browser.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import { useRun } from '../session/use-run.ts';
import type { Box } from '../stores/map-layout.ts';
import { boxStyle, type Marks } from './marks.ts';
import { podLines, type PodGrid, type PodPlace } from './pod-grid.ts';
import { PodMark } from './pod-mark.tsx';
import css from './pods.module.css';
import { fitLine } from './text-fit.ts';

/** How the map shows Pods at the moment. */
export interface PodLook {
  readonly words: PodMarks;
  /** Uids of the selected Pod, or of the Pods of the selected workload. */
  readonly chosen: ReadonlySet<string>;
  /** In Belief: uids whose state is older than what is true. */
  readonly stale?: ReadonlySet<string> | undefined;
  /** In Present: the size of names, in map units. */
  readonly largeFont?: number | undefined;
  /** In a large cluster, a Pod has the colour of its group instead of its revision's. */
  readonly colourOf?: (pod: ShownPod) => number;
  readonly groupOf?: (pod: ShownPod) => string;
  /** Set during a search. The other Pods fade. */
  readonly isFound?: (pod: ShownPod) => boolean;
  readonly minTarget?: number;
}

interface Props extends Marks {
  readonly grid: PodGrid;
  /** '' for Pods that wait for a machine. */
  readonly host: string;
  readonly look: PodLook;
  readonly held?: Readonly<Record<string, string>> | undefined;
}

/** Smaller squares can't be hit, so a click selects their machine. */
const MIN_TARGET = 6;
const CAPTION_GAP = 8;

/** A machine's Pods. */
export function PodSquares({ grid, host, look, held, selected, aimed }: Props): ReactNode {
  const run = useRun();
  const { world } = run.trace.getState().model;
  const { places, caption, hasNames } = grid;
  if (places[0] === undefined) return null;
  if (places[0].width < (look.minTarget ?? MIN_TARGET)) return <Specks places={places} look={look} />;
  const pods = places.map(({ pod }) => pod);
  return (
    <div translate="no" className={css.pods}>
      <svg
        className={css.pods}
        role="group"
        aria-label={`${counted(pods.length, 'Pod')} ${host === '' ? 'without a node' : `on ${host}`}`}
      >
        {places.map((place) => {
          const { uid, revision } = place.pod;
          const id = `pod:${uid}`;
          return (
            <Square
              key={uid}
              place={place}
              host={host}
              hasName={hasNames}
              largeFont={look.largeFont}
              words={look.words}
              hold={held?.[uid]}
              colour={look.colourOf?.(place.pod) ?? colourOf(world, revision)}
              group={look.groupOf?.(place.pod)}
              isFound={look.isFound?.(place.pod)}
              frame={aimed === id ? 'aimed' : selected === id ? 'wide' : look.chosen.has(uid) ? 'thin' : 'none'}
              isStale={look.stale?.has(uid) === true}
            />
          );
        })}
      </svg>
      {caption && <Workloads box={caption} pods={pods} host={host} />}
    </div>
  );
}

export function podProps(pod: ShownPod, host: string) {
  return { 'data-target': `pod:${pod.uid}`, 'data-key': pod.key, 'data-host': host, 'data-shape': pod.shape };
}

export function podTitle(pod: ShownPod, words: PodMarks, hold?: string): string {
  const facts = [statusText(pod, words), hold, pod.old && 'old version', pod.standIn && STAND_IN];
  return `${pod.name}: ${facts.filter(Boolean).join(', ')}`;
}

interface SquareProps {
  readonly place: PodPlace;
  readonly host: string;
  readonly hasName: boolean;
  readonly largeFont: number | undefined;
  readonly words: PodMarks;
  readonly hold: string | undefined;
  readonly colour: number;
  readonly group: string | undefined;
  readonly isFound: boolean | undefined;
  /** `thin`: it belongs to the selected workload. */
  readonly frame: 'aimed' | 'wide' | 'thin' | 'none';
  readonly isStale: boolean;
}

/** A change of one Pod makes a new grid, but the other Pods need no new elements. */
function looksSame(a: SquareProps, b: SquareProps): boolean {
  const lookOf = ({ place: { pod, x, y, width, height }, hold, colour, frame, isStale }: SquareProps): string =>
    [pod.key, pod.shape, pod.status, pod.old, pod.standIn, x, y, width, height, hold, colour, frame, isStale].join();
  const isInSameGroup = a.group === b.group && a.isFound === b.isFound;
  return isInSameGroup && a.words === b.words && a.largeFont === b.largeFont && lookOf(a) === lookOf(b);
}

const Square = memo(function Square(props: SquareProps) {
  const { place, largeFont, host, hasName, words, hold: shortage, colour, group, isFound, frame, isStale } = props;
  const { pod, x, y, width, height } = place;
  const marks = marksOnPods(useFaultMarks(), [pod.uid]);
  const hold = markWords(marks) || shortage;
  const lines = hasName ? podLines(place, words, hold, largeFont) : [];
  const title = podTitle(pod, words, hold) + (group === undefined ? '' : `, in ${group}`);
  // Voice control finds a Pod by its visible text. If that is shortened, the full name becomes the description.
  const visible = lines.map(({ text }) => text).join(' ');
  const isShortened = !title.replace(':', '').includes(visible);
  const lineHeight = Math.min((largeFont ?? 14) + 1, (height - 2) / lines.length);
  const isAnswering = useIsAnswering(pod.uid);
  return (
    <g
      transform={`translate(${x} ${y})`}
      className={css.pod}
      data-frame={frame}
      data-found={isFound}
      data-answering={isAnswering || undefined}
      role="button"
      tabIndex={-1}
      aria-label={isShortened ? visible : title}
      aria-description={isShortened ? title : undefined}
      {...podProps(pod, host)}
    >
      <title>{title}</title>
      <PodMark shape={pod.shape} size={height} width={width} colour={colour} hasText={lines.length > 0} />
      {lines.map(({ text, size, isMono }, i) => (
        <Fragment key={i}>
          <text
            className={isMono ? css.suffix : undefined}
            x={width / 2}
            y={height / 2 + (i - (lines.length - 1) / 2) * lineHeight}
            fontSize={size}
          >
            {text}
          </text>{' '}
        </Fragment>
      ))}
      {(frame !== 'none' || isAnswering) && (
        <rect className={css.frame} x={-2} y={-2} width={width + 4} height={height + 4} rx={5} />
      )}
      {marks[0] !== undefined && <FaultIcon icon={marks[0].icon} x={width} size={Math.min(16, height)} />}
      {hold !== undefined && marks.length === 0 && (
        // On a low tile, the triangle rises so that it stays clear of the text.
        <path className={css.held} data-held d={`M${width - 3} ${Math.min(-3, height / 2 - 14)}l5.5 9h-11z`} />
      )}
      {isStale && <path className={css.stale} d={`M-3 3v-6h6M${width + 3} ${height - 3}v6h-6`} />}
    </g>
  );
}, looksSame);

/** A badge on a Pod's top right corner. */
function FaultIcon({
  icon,
  x,
  size,
}: {
  readonly icon: IconName;
  readonly x: number;
  readonly size: number;
}): ReactNode {
  return (
    <svg
      className={css.fault}
      x={x - size * 0.7}
      y={-size * 0.3}
      width={size}
      height={size}
      viewBox="-4 -4 24 24"
      data-fault-mark
    >
      <circle cx={8} cy={8} r={11} />
      <svg width={16} height={16}>
        <Icon name={icon} />
      </svg>
    </svg>
  );
}

/** Pods of a few pixels: one path for each colour. Those that aren't running are hollow. */
function Specks({ places, look }: Pick<PodGrid, 'places'> & { readonly look: PodLook }): ReactNode {
  const { world } = useRun().trace.getState().model;
  const colourFor = (pod: ShownPod): string => {
    if (look.isFound?.(pod) === false) return 'color-mix(in srgb, var(--ink) 10%, transparent)';
    if (look.chosen.has(pod.uid)) return 'var(--accent)';
    if (pod.shape === 'crash' || pod.shape === 'pull') return 'var(--fault-mark)';
    return `var(--pod-off, var(--app-${look.colourOf?.(pod) ?? colourOf(world, pod.revision)}))`;
  };
  const paths = new Map<string, string>();
  for (const { pod, x, y, width } of places) {
    const colour = colourFor(pod);
    const inner = pod.shape === 'running' ? 0 : Math.max(width - 2, width / 2);
    const hole = `m${(width - inner) / 2} ${(width - inner) / 2}v${inner}h${inner}v${-inner}z`;
    paths.set(colour, `${paths.get(colour) ?? ''}M${x} ${y}h${width}v${width}h${-width}z${inner > 0 ? hole : ''}`);
  }
  return (
    <svg className={css.pods} aria-hidden="true">
      {[...paths].map(([colour, d]) => (
        <path key={colour} d={d} style={{ fill: colour }} />
      ))}
    </svg>
  );
}

/** Squares have no room for names, so their workloads are named once. */
function Workloads({ box, pods, host }: { readonly box: Box; readonly pods: ShownPod[]; readonly host: string }) {
  const run = useRun();
  const choose = (event: React.MouseEvent, own: readonly ShownPod[]): void => {
    event.stopPropagation();
    run.view.getState().select(workloadOf(run.trace.getState().model.world, own, host));
  };
  const workloads = [...new Set(pods.map(({ owner }) => owner))].map((name) => {
    const own = pods.filter(({ owner }) => owner === name);
    return { name, own, texts: [`${name} ×${own.length}`] };
  });
  return (
    <div className={css.workloads} style={boxStyle(box)}>
      {fitLine(workloads, box.width + CAPTION_GAP, 11, () => CAPTION_GAP).map(({ name, own, text }) => (
        <button key={name} type="button" onClick={(event) => choose(event, own)}>
          {text}
        </button>
      ))}
    </div>
  );
}
