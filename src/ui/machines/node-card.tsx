import { memo, type ReactNode } from 'react';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import { counted } from '../../observe/selectors/words.ts';
import { ComponentIcon, Icon, type IconName } from '../base/icons.tsx';
import type { ShownPod } from '../selectors/pod-status.ts';
import { cardLayoutOf } from '../stores/card-layout.ts';
import type { Box } from '../stores/map-layout.ts';
import { CardHead } from './card-head.tsx';
import { notesOf } from './card-notes.ts';
import type { MapChip } from './chip-places.ts';
import { Heartbeat } from './heartbeat.tsx';
import { CardLanes } from './lanes.tsx';
import type { MachineView, PartView } from './map-view.ts';
import { boxStyle, machineProps, partName, partProps, type Marks } from './marks.ts';
import css from './node-card.module.css';
import { podGridOf } from './pod-grid.ts';
import { PodSquares, type PodLook } from './pod-squares.tsx';
import type { NodeTraffic } from './traffic.ts';
import { VersionTag } from './version-tag.tsx';

interface Props extends Marks {
  readonly view: MachineView;
  readonly box: Box;
  /** The user has zoomed in this far, so the card has this many times the room. */
  readonly magnified: number;
  readonly look: PodLook;
  readonly traffic: NodeTraffic | undefined;
  readonly chips: readonly MapChip[] | undefined;
  readonly showsCapacity: boolean;
  /** It is selected, and covers its neighbours to show what it had folded. */
  readonly isOpen: boolean;
  /** The map shows what a component on this machine believes. */
  readonly isBeliever: boolean;
}

const STOP_SIGNS: Partial<Record<PartView['state'], IconName>> = { paused: 'pause', exited: 'close' };

export const NodeCard = memo(function NodeCard(props: Props): ReactNode {
  const { view, box, magnified, look, traffic, chips = [], isOpen, isBeliever, selected, aimed } = props;
  const marks = { selected, aimed };
  const host = view.machine.name;
  const size = { width: box.width * magnified, height: box.height * magnified };
  const isBelief = look.stale !== undefined;
  const showsCapacity = props.showsCapacity || selected === `machine:${host}`;
  const notesWithout = (programs: readonly string[]) => notesOf(view, isBelief, showsCapacity, programs);
  const card = cardLayoutOf(size);
  // An ingress controller stands among the applications while their requests pass through it.
  const isAddOn = ({ namespace, uid }: ShownPod): boolean =>
    isSystem(namespace) && !traffic?.served.pods.includes(uid) && !traffic?.failing.pods.includes(uid);
  const pods = view.pods.filter((pod) => !isAddOn(pod));
  const grid = podGridOf(pods, card.pods, look.largeFont);
  const part = (program: string, place: Box | undefined, more?: ReactNode): ReactNode => {
    const own = view.parts[program];
    if (own === undefined || place === undefined) return null;
    const sign = view.state === 'on' ? STOP_SIGNS[own.state] : undefined;
    return (
      <button className={css[program]} style={boxStyle(place)} {...partProps(host, program, own, marks)}>
        {sign ? <Icon name={sign} /> : <ComponentIcon program={program} />}
        <span translate="no">{partName(program)}</span>
        {more}
        {card.size === 'full' && <VersionTag part={own} />}
      </button>
    );
  };
  const summary = [host, view.trouble ?? [], notesWithout([]).map(({ texts }) => texts[0])].flat().join('\n');
  // Without a quorum no heartbeat is stored, which is no fault of the node.
  const isMute = view.isSilent === true && view.parts['kubelet']?.connection?.state !== 'up';
  const isFailing = view.trouble !== undefined || (view.node?.isFailing === true && (isBelief || !view.isBare));
  return (
    <div
      className={`nopan ${css.card}`}
      style={{ ...size, transform: `translate(${box.x}px, ${box.y}px) scale(${1 / magnified})` }}
      {...machineProps(view, marks)}
      title={card.size === 'full' ? undefined : summary}
      data-size={card.size}
      data-open={isOpen || undefined}
      data-believer={isBeliever || undefined}
      data-trouble={
        isFailing || isMute || view.faults.length > 0 || traffic?.failing.pods[0] !== undefined || undefined
      }
    >
      <CardHead
        addOns={view.state === 'off' ? [] : view.pods.filter(isAddOn)}
        {...{ view, card, look, chips, notesWithout, ...marks }}
      />
      {card.size === 'full' && card.kubelet && view.parts['kubelet']?.connection?.state === 'up' && (
        <i className={css.uplink} style={{ top: card.kubelet.y + card.kubelet.height / 2, width: card.kubelet.x }} />
      )}
      {part('kubelet', card.kubelet, view.node && !view.isBare && <Heartbeat host={host} />)}
      <div className={css.runtime} style={boxStyle(card.runtime)} data-runs={view.parts['containerd']?.state} />
      {card.runtimeLabel &&
        part(
          'containerd',
          card.runtimeLabel,
          card.runtimeLabel.width > 30 &&
            card.runtimeLabel.height >= 32 &&
            pods.length > 0 &&
            !grid.hasNames &&
            view.state !== 'off' && <small>{counted(pods.length, 'Pod')}</small>,
        )}
      {traffic && <CardLanes card={card} outer={cardLayoutOf(box)} {...{ size, magnified, grid, traffic }} />}
      <PodSquares grid={grid} host={host} look={look} held={traffic?.held} {...marks} />
      {part('kube-proxy', card.proxy)}
      {view.hasRules && <Rules box={card.rules} writer={card.proxy} deadEnds={traffic?.deadEnds.length ?? 0} />}
    </div>
  );
});

/** The rules are no process. A click selects kube-proxy, which writes them. */
function Rules({ box, writer, deadEnds }: { box: Box; writer: Box | undefined; deadEnds: number }): ReactNode {
  const gap = writer && { x: box.x + box.width / 2, y: writer.y + writer.height, width: 1.5 };
  const failing = deadEnds > 0 && `${counted(deadEnds, 'route')} ${deadEnds === 1 ? 'fails' : 'fail'}`;
  return (
    <>
      {gap && <i className={css.writes} style={boxStyle({ ...gap, height: Math.max(0, box.y - gap.y) })} />}
      <div
        className={css.rules}
        style={boxStyle(box)}
        title={`kube-proxy writes these rules, and the kernel uses them to forward each request.${failing ? ' They still route to Pods whose requests are failing.' : ''}`}
        data-rules={failing ? 'failing' : ''}
      >
        <span translate="no">iptables</span>
        {failing && box.height >= 26 && <small>{failing}</small>}
      </div>
    </>
  );
}
