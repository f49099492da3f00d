import { memo, useMemo, type ReactNode } from 'react';
import { cardPods, type CardKind } from './card-pods.ts';
import { CARD, LOW_CARD, type Box } from '../stores/map-layout.ts';
import type { PodLabel, PodSquare } from './pod-grid.ts';
import { API_MARKS, REAL_MARKS, STAND_IN } from '../../observe/selectors/pod-marks.ts';
import { workloadOf } from '../../explain/subject.ts';
import { colourOf } from '../../observe/model/colours.ts';
import { statusText, type ShownPod } from '../selectors/pod-status.ts';
import { loadOfPod } from '../../observe/selectors/load.ts';
import { holdText } from '../selectors/pod-hold.ts';
import { useVeil } from '../stores/guide.ts';
import { useRun, useTrace, useView } from '../session/use-run.ts';
import css from './map.module.css';
import { PodMark } from './pod-mark.tsx';

interface Props {
  readonly pods: readonly ShownPod[];
  readonly kind: CardKind;
  /** Of the card. */
  readonly width: number;
  readonly height: number;
  /** '' for pods that wait for a machine. */
  readonly host: string;
  /** In Belief: uids whose state is older than what is true. */
  readonly stale?: ReadonlySet<string> | undefined;
  /** Uids of the selected pod, or of the pods of the selected workload. */
  readonly chosen: ReadonlySet<string>;
}

const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** A machine's pods. One stop for Tab; the arrow keys go from pod to pod, then Tab goes to the names of their workloads. */
export const PodSquares = memo(function PodSquares(props: Props): ReactNode {
  const { pods, kind, width, height, host, stale, chosen } = props;
  const marks = stale === undefined && kind !== 'waiting' ? REAL_MARKS : API_MARKS;
  const grid = useMemo(() => cardPods(pods, kind, { width, height }, marks), [pods, kind, width, height, marks]);
  const world = useTrace((state) => state.model.world);
  const selected = useView((view) => (view.selected?.kind === 'pod' ? view.selected.uid : undefined));
  const select = useView((view) => view.select);
  const showsLoad = useVeil() !== 'exercise' && marks === REAL_MARKS;
  const holds = useTrace(({ model }) =>
    showsLoad ? grid.squares.map(({ pod }) => holdText(loadOfPod(model.world, pod.uid))).join() : '',
  ).split(',');
  if (pods.length === 0) return null;
  const least = kind === 'small' ? CARD.small : height === LOW_CARD.worker.height ? LOW_CARD.worker : CARD.worker;
  const move = (event: React.KeyboardEvent): void => {
    const step = STEPS[event.key];
    if (step === undefined || event.target !== event.currentTarget) return;
    event.preventDefault();
    event.stopPropagation();
    const at = pods.findIndex((pod) => pod.uid === selected);
    const pod = pods[at < 0 ? 0 : (at + step + pods.length) % pods.length];
    if (pod !== undefined) select({ kind: 'pod', uid: pod.uid, key: pod.key, host });
  };
  const named = grid.labels.flatMap((label) => (label.owner === undefined ? [] : label.pods));
  return (
    <>
      <svg
        className={css.pods}
        style={{ width, height }}
        tabIndex={0}
        role="group"
        aria-label={`${pods.length === 1 ? '1 Pod' : `${pods.length} Pods`} ${host === '' ? 'without a node' : `on ${host}`}; select one with the arrow keys`}
        onKeyDown={move}
        data-stretch={kind === 'worker' || kind === 'small' ? Math.ceil(grid.width - least.width) : 0}
      >
        {grid.labels.map((label) => (
          <Label key={`${label.x} ${label.y}`} label={label} host={host} />
        ))}
        {grid.squares.map((square, i) => (
          <Square
            key={square.pod.uid}
            square={square}
            word={statusText(square.pod, marks)}
            hold={holds[i] ?? ''}
            colour={colourOf(world, square.pod.revision)}
            host={host}
            frame={selected === square.pod.uid ? 'wide' : chosen.has(square.pod.uid) ? 'thin' : 'none'}
            stale={stale?.has(square.pod.uid) === true}
          />
        ))}
        {grid.more > 0 && (
          <text className={css.owner} x={width - 16} y={height - 4} textAnchor="end">
            +{grid.more}
          </text>
        )}
      </svg>
      {named.length < pods.length && <Names pods={pods} marks={marks} />}
    </>
  );
});

const MOST_NAMES = 12;

/** If the card has no room for names, a pod shows its name under the pointer or on focus. */
function Names({ pods, marks }: Pick<Props, 'pods'> & { readonly marks: typeof REAL_MARKS }): ReactNode {
  return (
    <ul translate="no" className={css.names} aria-hidden="true">
      {pods.slice(0, MOST_NAMES).map((pod) => (
        <li key={pod.uid}>
          {pod.name} <span>{statusText(pod, marks)}</span>
        </li>
      ))}
      {pods.length > MOST_NAMES && <li translate="yes">{pods.length - MOST_NAMES} more</li>}
    </ul>
  );
}

/** The name of a workload under its pods. */
function Label({ label, host }: { readonly label: PodLabel; readonly host: string }): ReactNode {
  const run = useRun();
  const { text, x, y, pods, owner } = label;
  const choose = (): void => {
    const target = workloadOf(run.trace.getState().model.world, pods, host);
    if (target !== undefined) run.view.getState().select(target);
  };
  const name = `${owner ?? 'several workloads'}, ${pods.length === 1 ? '1 Pod' : `${pods.length} Pods`}${host === '' ? '' : ` on ${host}`}`;
  return (
    <text
      className={css.owner}
      x={x}
      y={y}
      tabIndex={0}
      role="button"
      aria-label={name}
      onClick={(event) => {
        event.stopPropagation();
        choose();
      }}
      onKeyDown={(event) => {
        if (event.key === 'Enter' && run.view.getState().armed === undefined) choose();
      }}
    >
      <title>{name}</title>
      {text}
    </text>
  );
}

interface SquareProps {
  readonly square: PodSquare;
  readonly word: string;
  readonly hold: string;
  readonly colour: number;
  readonly host: string;
  /** A selected pod, or one of the pods of what is selected. */
  readonly frame: 'wide' | 'thin' | 'none';
  readonly stale: boolean;
}

/** A change of one pod makes a new grid. The marks of the other pods need no new elements. */
function looksSame(a: SquareProps, b: SquareProps): boolean {
  const lookOf = ({ square: { pod, x, y, width, margin }, word, hold, colour, frame, stale }: SquareProps): string =>
    [pod.key, pod.old, pod.standIn, x, y, width, margin, word, hold, colour, frame, stale].join();
  return lookOf(a) === lookOf(b);
}

const Square = memo(function Square({ square, word, hold, colour, host, frame, stale }: SquareProps): ReactNode {
  const run = useRun();
  const { pod, x, y, width, height, margin, lines } = square;
  const { uid, key, name, shape } = pod;
  const around = (by: number): Box => ({ x: -by, y: -by, width: width + by * 2, height: height + by * 2 });
  return (
    <g
      transform={`translate(${x} ${y})`}
      className={css.pod}
      data-target={`pod:${uid}`}
      data-key={key}
      data-host={host}
      data-shape={shape}
      data-frame={frame}
      onClick={(event) => {
        event.stopPropagation();
        run.view.getState().select({ kind: 'pod', uid, key, host });
      }}
    >
      <title>{`${name}: ${word}${hold && `, ${hold}`}${pod.old ? ', old version' : ''}${pod.standIn ? `, ${STAND_IN}` : ''}`}</title>
      {margin > 1 && <rect fill="transparent" {...around(margin)} />}
      <PodMark shape={shape} size={height} width={width} colour={colour} />
      {lines.map((line) => (
        <text key={line.y} className={line.mono ? css.podName : undefined} x={line.x} y={line.y} fontSize={line.size}>
          {line.text}
        </text>
      ))}
      {frame === 'wide' && <rect className={css.podSelected} {...around(2.5)} rx={5} />}
      {frame === 'thin' && <rect className={css.podMember} {...around(1.5)} rx={4} />}
      {hold !== '' && <path className={css.held} data-held d={`M${width - 2} -4l5.5 9h-11z`} />}
      {stale && <path className={css.stale} d={`M-3 3v-6h6M${width + 3} ${height - 3}v6h-6`} />}
    </g>
  );
}, looksSame);
