import { memo, type ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { fitName, type Density } from './arrangement.ts';
import type { AppPod } from './model.ts';
import { counted } from '../../observe/selectors/words.ts';
import { marksOnPods, markWords } from '../selectors/fault-marks.ts';
import { shownLoad } from '../selectors/pod-load.ts';
import { statusParts, symptomOf } from '../selectors/pod-status.ts';
import { useIsAnswering } from '../session/use-browser.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import { useTrace, useView } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import { targetId } from '../stores/view-store.ts';
import { tint, useChoose } from './choose.ts';
import { narrowName } from './columns.ts';
import { Chips, labelTexts, useDetails } from './details.tsx';
import css from './pods.module.css';
import { groupBy } from '../../lib/group-by.ts';

interface Props {
  readonly pods: readonly AppPod[];
  /** Its area of the row's grid. */
  readonly place: string;
  readonly density: Density;
  /** Each pod fills the column's width. */
  readonly isTile: boolean;
  readonly host: string;
  readonly isOff: boolean;
  /** Of its column, in em. */
  readonly width: number;
  /** Uid of the row's pod at which the Tab key stops. */
  readonly first: string | undefined;
}

const MIN_WORDS_WIDTH = 5;
/** On a phone, a longer machine name would run into the next row. */
const MAX_STACKED_NAME = 14;

const stateOf = ({ shape, word, endpoint, stale, standIn }: AppPod): string =>
  [shape, word, endpoint, stale, standIn].join();
const isSame = (a: Props, b: Props): boolean =>
  (['place', 'density', 'isTile', 'host', 'isOff', 'width', 'first'] as const).every((name) => a[name] === b[name]) &&
  a.pods.length === b.pods.length &&
  a.pods.every((pod, i) => {
    const other = b.pods[i];
    return (
      pod.uid === other?.uid &&
      stateOf(pod) === stateOf(other) &&
      pod.isNew === other.isNew &&
      pod.disks.join() === other.disks.join() &&
      JSON.stringify(pod.labels) === JSON.stringify(other.labels)
    );
  });

/** The pods of one revision on one machine. */
export const PodCell = memo(function PodCell(props: Props): ReactNode {
  const { place, density, isTile, host, isOff, width, first } = props;
  const pods = useVeil() === 'exercise' ? props.pods.map(withoutCause) : props.pods;
  const groups = density === 'counts' ? [...groupBy(pods, stateOf).values()] : pods.map((pod) => [pod]);
  const words = groupBy(pods, wordsOf);
  words.delete('');
  return (
    <div
      className={css.cell}
      style={{ gridArea: place }}
      data-density={density}
      data-tiles={isTile || undefined}
      data-machine={host || 'No node yet'}
      data-short={host.length > MAX_STACKED_NAME ? narrowName({ title: host }) : undefined}
      data-single={place.endsWith('-1') || undefined}
      data-off={isOff || undefined}
    >
      {groups.map(([pod, ...others]) =>
        pod === undefined ? null : (
          <Pod
            key={pod.uid}
            pod={pod}
            others={others}
            density={density}
            isTile={isTile}
            width={width}
            isFirst={pod.uid === first}
          />
        ),
      )}
      {density !== 'names' &&
        width > MIN_WORDS_WIDTH &&
        [...words].map(([word, all]) => (
          <small key={word} className={css.summary} data-shape={all[0]?.shape}>
            {all.length} {wrappable(word)}
          </small>
        ))}
    </div>
  );
}, isSame);

const withoutCause = (pod: AppPod): AppPod => ({ ...pod, word: symptomOf(pod.shape, pod.word) });

/** Lets a long status wrap between its words in a narrow column. */
const wrappable = (text: string): ReactNode =>
  statusParts(text).flatMap((part, i) => (i === 0 ? [part] : [<wbr key={i} />, part]));

function wordsOf({ word, standIn, stale }: AppPod): string {
  return [word, standIn ? 'stand-in' : '', stale ? 'out of date' : ''].filter((text) => text !== '').join(', ');
}

interface PodProps {
  readonly pod: AppPod;
  /** Further pods that the same mark counts. */
  readonly others: readonly AppPod[];
  readonly density: Density;
  readonly isTile: boolean;
  readonly width: number;
  readonly isFirst: boolean;
}

/** A tile has more padding and a larger font. */
const TILE_TEXT_SHARE = 0.88;
const SIGNS: Partial<Record<AppPod['shape'], string>> = { done: '✓', pull: '↓', crash: '✕' };

function Pod({ pod, others, density, isTile, width, isFirst }: PodProps): ReactNode {
  const details = useDetails();
  const veil = useVeil();
  const isExplained = veil === undefined;
  const { uid, key, node: host, name, short, shape, endpoint, disks } = pod;
  const target = { kind: 'pod', uid, key, host } as const;
  const isReal = !useView((view) => view.belief) && others.length === 0;
  const load = useTrace(
    useShallow(({ model }) => (isReal ? shownLoad(model.world, uid, veil === 'exercise') : undefined)),
  );
  const uids = [uid, ...others.map((other) => other.uid)];
  const marks = marksOnPods(useFaultMarks(), uids);
  const words = wordsOf(pod);
  const troubles = [load?.words, markWords(marks)].flatMap((text) => (text ? `, ${text}` : [])).join('');
  const traffic = endpoint === undefined ? '' : endpoint === 'live' ? ', an endpoint' : ', an unresponsive endpoint';
  const who = others.length === 0 ? name : `${counted(others.length + 1, 'Pod')}, first ${name}`;
  const label = `${who}, ${words || 'Running'}${host === '' ? '' : ` on ${host}`}${pod.isNew ? ', new' : ''}${traffic}${troubles}`;
  return (
    <div className={css.place} style={tint(pod.colour)}>
      <button
        {...useChoose(target)}
        className={css.pod}
        tabIndex={isFirst ? 0 : -1}
        title={load === undefined ? label : `${label}\nCPU: ${load.use}`}
        aria-label={label}
        data-target={targetId(target)}
        data-key={key}
        data-host={host}
        data-pods={uids.join(' ')}
        data-shape={shape}
        data-endpoint={endpoint}
        data-faulty={marks.length > 0 || undefined}
        data-answering={useIsAnswering(...uids) || undefined}
        data-stale={pod.stale || undefined}
      >
        <span translate="no">
          {density !== 'counts' && SIGNS[shape]}
          {density === 'names'
            ? fitName(isTile ? name : short, isTile ? width * TILE_TEXT_SHARE : width, SIGNS[shape]?.length)
            : density === 'counts'
              ? others.length + 1
              : ''}
        </span>
        {load !== undefined && (
          <i className={css.load} data-load={load.percent} data-waits={load.words !== '' || undefined}>
            <i style={{ width: `${load.percent}%` }} />
          </i>
        )}
      </button>
      {density === 'names' && (
        <>
          {details && <Chips texts={labelTexts(pod.labels)} />}
          <small data-shape={shape} data-waits={host === '' || undefined} data-new={pod.isNew || undefined}>
            {pod.isNew && (words === '' ? 'new' : <span className={css.new}>new, </span>)}
            {words !== '' && wrappable(words)}
            {load?.words && <em>{load.words}</em>}
          </small>
          {isExplained && pod.waits !== undefined && <small>{pod.waits}</small>}
          {disks.map((disk) => (
            <small translate="no" key={disk} className={css.disk}>
              <svg viewBox="0 0 12 12" role="img" aria-label="disk">
                <path d="M1.5 3v6c0 2.2 9 2.2 9 0V3c0-2.2-9-2.2-9 0s9 2.2 9 0" />
              </svg>
              {disk}
            </small>
          ))}
        </>
      )}
    </div>
  );
}
