import type { ReactNode } from 'react';
import { groupBy } from '../../../lib/group-by.ts';
import { counted } from '../../../observe/selectors/words.ts';
import { FaultChip } from '../../palette/fault-chip.tsx';
import { statusText, type ShownPod } from '../../selectors/pod-status.ts';
import { notesOf } from '../card-notes.ts';
import type { MapChip } from '../chip-places.ts';
import type { MachineView } from '../map-view.ts';
import { partName, partProps, targetProps, type Marks } from '../marks.ts';
import { PodMark } from '../pod-mark.tsx';
import { podProps, podTitle, type PodLook } from '../pod-squares.tsx';
import { percent, requestsOn } from './node-words.ts';
import css from './node-detail.module.css';

interface Props extends Marks {
  readonly view: MachineView;
  readonly pods: readonly ShownPod[];
  readonly look: PodLook;
  readonly chips: readonly MapChip[];
}

/** The node that the user has zoomed into: its requests, its components, and its Pods by name. */
export function NodeDetail({ view, pods, look, chips, ...marks }: Props): ReactNode {
  const { name: host } = view.machine;
  const notes = notesOf(view, look.stale !== undefined, false, []).filter(
    ({ texts }) => !texts[0]?.endsWith(' requested'),
  );
  const parts = Object.entries(view.parts).filter(([, { state }]) => state !== 'absent' && state !== 'missing');
  return (
    <div className={css.detail} data-scrolls>
      <div className={css.facts}>
        <h3 translate="no">{host}</h3>
        {chips.map(({ id, texts }) => (
          <FaultChip key={id} id={id} text={texts[0]} />
        ))}
        {view.trouble !== undefined && <p data-bad>{view.trouble}</p>}
        {notes.map(({ texts: [text], isBad }) => (
          <p key={text} data-bad={isBad || undefined}>
            {text}
          </p>
        ))}
        {requestsOn(view.node).map(({ name, share, amounts }) => (
          <p key={name} className={css.request}>
            <b>{name}</b> {amounts} requested
            <i style={{ backgroundSize: percent(share) }} />
          </p>
        ))}
        <div className={css.parts}>
          {parts.map(([program, part]) => (
            <button key={program} translate="no" {...partProps(host, program, part, marks)}>
              {partName(program)}
            </button>
          ))}
        </div>
      </div>
      <div className={css.namespaces}>
        {pods.length === 0 && <p>No Pods</p>}
        {[...groupBy(pods, ({ namespace }) => namespace)].map(([namespace, own]) => (
          <div key={namespace} role="group" aria-label={namespace}>
            <h4>
              <span translate="no">{namespace}</span> <small>{counted(own.length, 'Pod')}</small>
            </h4>
            {own.map((pod) => (
              <button
                key={pod.uid}
                type="button"
                translate="no"
                title={podTitle(pod, look.words)}
                data-faded={look.isFound?.(pod) === false || undefined}
                {...targetProps(`pod:${pod.uid}`, marks)}
                {...podProps(pod, host)}
              >
                <svg aria-hidden="true" viewBox="0 0 14 14">
                  <PodMark shape={pod.shape} size={14} colour={look.colourOf?.(pod) ?? 0} />
                </svg>
                <span>{pod.name}</span> {pod.shape !== 'running' && <small>{statusText(pod, look.words)}</small>}
              </button>
            ))}
          </div>
        ))}
      </div>
    </div>
  );
}
