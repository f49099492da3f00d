import { Handle, Position, type Node, type NodeProps } from '@xyflow/react';
import { Fragment, type CSSProperties, type ReactNode } from 'react';
import { groupBy } from '../../lib/group-by.ts';
import { counted } from '../../observe/selectors/words.ts';
import { objectAt, tint, useChoose, useDropTarget } from '../apps/choose.ts';
import type { AppPod } from '../apps/model.ts';
import podCss from '../apps/pods.module.css';
import { FaultChip } from '../palette/fault-chip.tsx';
import { statusParts, symptomOf } from '../selectors/pod-status.ts';
import { useRunState, useTrace } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import type { Box } from '../stores/map-layout.ts';
import css from './cards.module.css';
import { nameWidth } from './layout.ts';
import { tagOf } from './machine-row.tsx';
import type { Card } from './picture.ts';
import { VisitorsCard } from './visitors-card.tsx';
import { stateOf } from './words.ts';

type CardNodeData = Node<{ card: Card }>;

export const NODE_TYPES = { card: CardNode };

export function nodeOf(card: Card, box: Box | undefined): CardNodeData | undefined {
  if (box === undefined) return undefined;
  const { x, y, width, height } = box;
  return { id: card.id, type: 'card', position: { x, y }, width, height, measured: box, data: { card } };
}

/** The layout routes the arrows, but React Flow draws an edge only between two handles. */
function CardNode({ data: { card } }: NodeProps<CardNodeData>): ReactNode {
  return (
    <>
      {card.kind === 'visitors' ? <VisitorsCard /> : <CardBox card={card} />}
      <Handle type="target" position={Position.Left} isConnectable={false} className={css.handle} />
      <Handle type="source" position={Position.Right} isConnectable={false} className={css.handle} />
    </>
  );
}

/** More Pods than this share a mark for each state. */
const MAX_MARKS = 6;
const MAX_NAMED = 4;

function CardBox({ card }: { readonly card: Card }): ReactNode {
  const { name, caption, target, service, pods, faults } = card;
  const state = stateOf(card, useVeil() === 'exercise');
  const drop = useDropTarget(target);
  const choose = useChoose(target);
  const byState = groupBy(pods, ({ shape, colour }) => `${shape} ${colour}`);
  const groups = pods.length > MAX_MARKS ? [...byState.values()] : pods.map((pod): [AppPod] => [pod]);
  return (
    <div
      className={css.card}
      style={{ '--name': `${nameWidth(name)}px` } as CSSProperties}
      data-card={name}
      data-kind={card.kind}
      data-plain={card.row === undefined || undefined}
      data-bad={state.isBad || undefined}
      {...drop}
    >
      <button {...choose} {...drop} className={css.name} aria-label={[name, state.text].filter(Boolean).join(', ')}>
        <b translate="no">{name}</b>
      </button>
      {service === undefined ? <small className={css.caption}>{caption}</small> : <Service card={card} />}
      <small className={css.state} aria-hidden="true">
        {statusParts(state.text).map((part, i) => (
          <Fragment key={i}>
            {i > 0 && <wbr />}
            {part}
          </Fragment>
        ))}
      </small>
      <div className={css.pods}>
        {groups.map(([pod, ...others]) => (
          <Pod key={pod.uid} pod={pod} others={others} isNamed={pods.length <= MAX_NAMED} />
        ))}
      </div>
      <div className={css.chips}>
        {faults.map((id) => (
          <FaultChip key={id} id={id} />
        ))}
      </div>
    </div>
  );
}

function Service({ card: { service, caption } }: { readonly card: Card }): ReactNode {
  const target = objectAt(service?.key);
  const hasEndpoints = service !== undefined && service.endpoints.size > 0;
  return (
    <button
      {...useChoose(target)}
      {...useDropTarget(target)}
      className={css.caption}
      aria-label={`${caption}, ${counted(service?.endpoints.size ?? 0, 'endpoint')}`}
      data-bad={!hasEndpoints || undefined}
    >
      <small translate="no">{caption}</small>
    </button>
  );
}

interface PodProps {
  readonly pod: AppPod;
  /** Further Pods that the same mark counts. */
  readonly others: readonly AppPod[];
  /** It shows the tag of its machine. */
  readonly isNamed: boolean;
}

function Pod({ pod, others, isNamed }: PodProps): ReactNode {
  const { uid, key, node: host, name, shape } = pod;
  const target = { kind: 'pod', uid, key, host } as const;
  const tag = useRunState(({ machines }) => tagOf(machines, host));
  const isOff = useTrace(({ model }) => model.world.machines.get(host)?.state === 'off');
  const word = useVeil() === 'exercise' ? symptomOf(shape, pod.word) : pod.word;
  const who = others.length === 0 ? name : `${counted(others.length + 1, 'Pod')}, first ${name}`;
  const label = `${who}, ${word || 'Running'}${host === '' ? '' : ` on ${host}`}`;
  return (
    <button
      {...useChoose(target)}
      {...useDropTarget(target)}
      className={`${podCss.pod} ${css.pod}`}
      style={tint(pod.colour)}
      title={label}
      aria-label={label}
      data-key={key}
      data-host={host}
      data-pods={[pod, ...others].map((one) => one.uid).join(' ')}
      data-shape={shape}
      data-unreachable={pod.endpoint === 'dead' || undefined}
      data-off={isOff || undefined}
    >
      <span translate="no">{others.length > 0 ? `×${others.length + 1}` : isNamed && tag}</span>
    </button>
  );
}
