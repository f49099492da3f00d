import { memo, useMemo, type ReactNode } from 'react';
import { podGrid, type PodLabel } from '../../graph/map/pod-grid.ts';
import { API_MARKS, REAL_MARKS } from '../../graph/map/pod-marks.ts';
import { workloadOf } from '../../graph/explanations/subject.ts';
import type { PodShape, PodView } from '../../stores/pods.ts';
import { useRun, useView } from '../../session/use-run.ts';
import css from './map.module.css';
import { PodMark } from './pod-mark.tsx';

interface Props {
  readonly pods: readonly PodView[];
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
export const PodSquares = memo(function PodSquares({ pods, width, height, host, stale, chosen }: Props): ReactNode {
  const grid = useMemo(() => podGrid(pods, width, height), [pods, width, height]);
  const selected = useView((view) => (view.selected?.kind === 'pod' ? view.selected.uid : undefined));
  const select = useView((view) => view.select);
  if (pods.length === 0) return null;
  const marks = stale === undefined ? REAL_MARKS : API_MARKS;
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
        aria-label={`${pods.length === 1 ? '1 pod' : `${pods.length} pods`} ${host === '' ? 'without a machine' : `on ${host}`}; arrow keys choose one`}
        onKeyDown={move}
      >
        {grid.squares.map(({ pod, x, y }) => (
          <Square
            key={pod.uid}
            uid={pod.uid}
            podKey={pod.key}
            name={pod.name}
            shape={pod.shape}
            word={`${marks[pod.shape].word}${pod.old ? ', old version' : ''}`}
            host={host}
            x={x}
            y={y}
            size={grid.size}
            frame={selected === pod.uid ? 'wide' : chosen.has(pod.uid) ? 'thin' : 'none'}
            stale={stale?.has(pod.uid) === true}
          />
        ))}
        {grid.labels.map((label) => (
          <Label key={label.x} label={label} host={host} />
        ))}
        {grid.more > 0 && (
          <text className={css.owner} x={width} y={height + 2} textAnchor="end">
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
    <ul className={css.names} aria-hidden="true">
      {pods.slice(0, MOST_NAMES).map(({ uid, name, shape }) => (
        <li key={uid}>
          {name} <span>{marks[shape].word}</span>
        </li>
      ))}
      {pods.length > MOST_NAMES && <li>{pods.length - MOST_NAMES} more</li>}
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
  const name = `${owner ?? 'several workloads'}, ${pods.length === 1 ? '1 pod' : `${pods.length} pods`}${host === '' ? '' : ` on ${host}`}`;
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
  readonly uid: string;
  readonly podKey: string;
  readonly name: string;
  readonly shape: PodShape;
  readonly word: string;
  readonly host: string;
  readonly x: number;
  readonly y: number;
  readonly size: number;
  /** A selected pod, or one of the pods of what is selected. */
  readonly frame: 'wide' | 'thin' | 'none';
  readonly stale: boolean;
}

const Square = memo(function Square({
  uid,
  podKey,
  name,
  shape,
  word,
  host,
  x,
  y,
  size,
  frame,
  stale,
}: SquareProps): ReactNode {
  const run = useRun();
  return (
    <g
      transform={`translate(${x} ${y})`}
      className={css.pod}
      data-target={`pod:${uid}`}
      data-key={podKey}
      data-host={host}
      data-shape={shape}
      data-frame={frame}
      onClick={(event) => {
        event.stopPropagation();
        run.view.getState().select({ kind: 'pod', uid, key: podKey, host });
      }}
    >
      <title>{`${name}: ${word}`}</title>
      <PodMark shape={shape} size={size} />
      {frame === 'wide' && <rect className={css.podSelected} x={-3} y={-3} width={size + 6} height={size + 6} rx={4} />}
      {frame === 'thin' && (
        <rect className={css.podMember} x={-1.5} y={-1.5} width={size + 3} height={size + 3} rx={3} />
      )}
      {stale && <path className={css.stale} d={`M-3 3v-6h6M${size + 3} ${size - 3}v6h-6`} />}
    </g>
  );
});
