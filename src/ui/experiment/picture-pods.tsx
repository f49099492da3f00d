import type { ReactNode } from 'react';
import { counterpartAmong } from '../../course/experiment/lane.ts';
import { groupBy } from '../../lib/group-by.ts';
import { podsOf } from '../../observe/model/pods.ts';
import type { Target } from '../../observe/model/target.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Apps } from '../apps/apps.ts';
import { tint, useChoose } from '../apps/choose.ts';
import { podsOfRow, type AppPod } from '../apps/model.ts';
import marks from '../apps/pods.module.css';
import { marksOnPods } from '../selectors/fault-marks.ts';
import { shownLoad } from '../selectors/pod-load.ts';
import type { Run } from '../session/run.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import { useRun, useView } from '../session/use-run.ts';
import { targetId } from '../stores/view-store.ts';
import css from './picture.module.css';

const MAX_LABEL = 8;

/** The version of each Pod by its uid, or its workload's name if that tells Pods apart better. Undefined: one is too long. */
export function labelsOf({ rows, objects }: Apps, byName: boolean): Map<string, string> | undefined {
  const tagOf = (image = ''): string => /:([^:/@]+)(?:@|$)/.exec(image)?.[1] ?? '';
  const tags = new Map(objects('pods').map(({ uid, object }) => [uid, tagOf(object.spec?.containers[0]?.image)]));
  const labels = rows.flatMap((row) =>
    podsOfRow(row).map(({ uid, name }) => {
      const workload = row.key === undefined ? name : row.name;
      return [uid, byName ? workload : tags.get(uid) || 'Pod'] as const;
    }),
  );
  return labels.every(([, label]) => label.length <= MAX_LABEL) ? new Map(labels) : undefined;
}

interface Props {
  readonly pods: readonly AppPod[];
  /** Without labels, the Pods are small squares. */
  readonly labels: ReadonlyMap<string, string> | undefined;
  /** More Pods than this share one mark for each colour and state. */
  readonly room: number;
  readonly showsLoad?: boolean;
}

export function Pods({ pods, labels, room, showsLoad = false }: Props): ReactNode {
  const isCounted = pods.length > room;
  const groups = isCounted
    ? [...groupBy(pods, ({ shape, colour }) => `${shape} ${colour}`).values()]
    : pods.map((pod): [AppPod] => [pod]);
  return (
    <div className={css.pods} data-size={labels === undefined || isCounted ? 'small' : 'large'}>
      {groups.map(([pod, ...others]) => (
        <Pod
          key={pod.uid}
          pod={pod}
          others={others}
          label={isCounted ? String(others.length + 1) : labels?.get(pod.uid)}
          showsLoad={showsLoad && !isCounted}
        />
      ))}
    </div>
  );
}

interface PodProps {
  readonly pod: AppPod;
  /** Further Pods that the same mark counts. */
  readonly others: readonly AppPod[];
  readonly label: string | undefined;
  readonly showsLoad: boolean;
}

function Pod({ pod, others, label, showsLoad }: PodProps): ReactNode {
  const run = useRun();
  const { uid, key, node: host, name, shape, word } = pod;
  const target = { kind: 'pod', uid, key, host } as const;
  const uids = [uid, ...others.map((other) => other.uid)];
  const isAimed = useView(({ drag }) => uids.includes(victimIn(run, drag?.over) ?? ''));
  const load = showsLoad ? shownLoad(run.trace.getState().model.world, uid) : undefined;
  const who = others.length === 0 ? name : `${counted(uids.length, 'Pod')}, first ${name}`;
  const text = `${who}, ${word || 'Running'}${host === '' ? '' : ` on ${host}`}`;
  return (
    <button
      {...useChoose(target)}
      className={`${marks.pod} ${css.pod}`}
      style={tint(pod.colour)}
      title={load === undefined ? text : `${text}\nCPU: ${load.use}`}
      aria-label={label === undefined || others.length > 0 ? text : `${label}: ${text}`}
      data-target={targetId(target)}
      data-key={key}
      data-host={host}
      data-pods={uids.join(' ')}
      data-shape={shape}
      data-aimed={isAimed || undefined}
      data-faulty={marksOnPods(useFaultMarks(), uids).length > 0 || undefined}
    >
      <span translate="no">{label}</span>
      {load !== undefined && (
        <i className={marks.load} data-waits={load.words !== '' || undefined}>
          <i style={{ width: `${load.percent}%` }} />
        </i>
      )}
    </button>
  );
}

/** The uid of this cluster's Pod that a fault hits when it is aimed at a Pod in any column. */
function victimIn(run: Run, aimed: Target | undefined): string | undefined {
  if (aimed?.kind !== 'pod') return undefined;
  const podsIn = ({ trace }: Run) => podsOf(trace.getState().model.world);
  const pod = (run.peers ?? [run]).flatMap(podsIn).find(({ uid }) => uid === aimed.uid);
  return pod && counterpartAmong(podsIn(run), { ...pod, workload: pod.owner })?.uid;
}

/** `2 Pods starting, 1 Pod Terminating` */
export function statesText(pods: readonly AppPod[]): string {
  const byWord = groupBy(pods, ({ word, node }) => (node === '' && word !== 'Pending' ? `Pending: ${word}` : word));
  byWord.delete('');
  return [...byWord].map(([word, { length }]) => `${counted(length, 'Pod')} ${word}`).join(', ');
}
