// The control plane as a table: a row for each component, and a column for each machine.
import { memo, useMemo, type CSSProperties, type ReactNode } from 'react';
import { reachOf, type Quorum } from '../../observe/diagnosis/reach.ts';
import { ComponentIcon, Crown, Icon } from '../base/icons.tsx';
import { useVeil } from '../stores/guide.ts';
import { etcdHosts, LABELS, zonesIn, type Layout, type Place, type Row } from '../stores/map-layout.ts';
import type { TraceState } from '../stores/trace-store.ts';
import { AddOns, byImportance, MoreAddOns, nameWidth } from './add-ons.tsx';
import { faultIconsOf } from './chips.tsx';
import css from './control-plane.module.css';
import { Heartbeat } from './heartbeat.tsx';
import { partText, type MachineView, type MapView, type PartView } from './map-view.ts';
import { boxStyle, machineProps, partName, partProps, type Marks } from './marks.ts';
import type { PodLook } from './pod-squares.tsx';
import { stable, useDerived } from './shown-map.ts';
import { textWidth } from './text-fit.ts';
import { TrailNote } from './trail-note.tsx';
import { VersionTag } from './version-tag.tsx';

const JOBS: Readonly<Record<string, string>> = {
  etcd: 'stores the state',
  'kube-apiserver': 'the only way in',
  'kube-controller-manager': 'keeps desired state',
  'kube-scheduler': 'picks a node',
  'cloud-controller-manager': 'manages the cloud',
  kubelet: 'runs these parts',
};

const LOW_ROW = 38;
const ADD_ON_PILL = 24;

/** The first column. A row's job gives way to news about it, or to the state of its selected replica. */
export function RowLabels({ layout, view, selected }: { layout: Layout; view: MapView; selected: string }): ReactNode {
  const { table } = layout;
  const readQuorum = useMemo(() => stable(({ model }: TraceState) => reachOf(model.world).quorum), []);
  const quorum = useDerived(readQuorum, ['machines', 'faults']);
  const machines = table.columns.flatMap(({ machine }) => view.get(machine.name) ?? []);
  return (
    <>
      {table.rows.map(({ program, y }) => (
        <div
          key={program}
          className={css.label}
          data-row={program}
          data-low={table.rowHeight < LOW_ROW || undefined}
          style={boxStyle({ ...table, y: y - table.rowHeight / 2, height: table.rowHeight })}
        >
          <b translate={partName(program) === program ? 'no' : undefined}>{partName(program)}</b>
          <Job program={program} machines={machines} selected={selected} quorum={quorum} />
        </div>
      ))}
      <div
        className={css.label}
        data-low
        style={boxStyle({ ...table, y: table.y + table.height - table.addOnRow, height: ADD_ON_PILL })}
      >
        {table.columns.some(({ machine }) => !machine.isWorkerToo) && <b>Add-ons</b>}
      </div>
    </>
  );
}

interface JobProps extends Pick<Row, 'program'>, Pick<Marks, 'selected'> {
  readonly machines: readonly MachineView[];
  readonly quorum: Quorum;
}

function Job({ program, machines, selected, quorum: { together, members, needed } }: JobProps): ReactNode {
  const isBuilding = useVeil() === 'symptoms';
  const lease = machines.map(({ parts }) => parts[program]?.lease).find(Boolean);
  if (lease) return <small data-lease>Lease expires in {lease.seconds} s</small>;
  if (program === 'etcd' && together < members && machines.some(({ isBare, isStopped }) => !isBare && !isStopped))
    return (
      <small data-quorum={together < needed ? 'lost' : 'weak'}>
        {together < needed ? `No quorum: ${together} of ${members}` : `${together} of ${members}, needs ${needed}`}
      </small>
    );
  const own = machines.find(({ machine }) => selected === `component:${machine.name}/${program}`);
  const part = own?.parts[program];
  // The builder asks which part does this job.
  if (isBuilding && machines.every(({ parts }) => parts[program]?.state === 'missing')) return null;
  return (
    <TrailNote room={LABELS} program={program} hosts={machines.map(({ machine }) => machine.name)}>
      {part ? <small data-chosen>{partText(part)}</small> : <small>{JOBS[program]}</small>}
    </TrailNote>
  );
}

interface ColumnProps extends Marks {
  readonly layout: Layout;
  readonly place: Place;
  readonly view: MachineView;
  readonly look: PodLook;
  readonly isBeliever: boolean;
  /** A chip stands where its news would. */
  readonly isUnderChip: boolean;
}

export const Column = memo(function Column(props: ColumnProps) {
  const { layout, place, view, look, isBeliever, isUnderChip, ...marks } = props;
  const { name: host, shortName = host, zone } = view.machine;
  const { rows, rowHeight, radius, addOnRow } = layout.table;
  const runsEtcd = etcdHosts(layout.machines).includes(host);
  const { trouble, node, parts, isBare } = view;
  const hasStopped = [parts['containerd'], parts['kube-proxy']].some((part) => part?.state === 'exited');
  const news = trouble ?? (node?.isFailing && !isBare ? 'NotReady' : hasStopped ? 'degraded' : undefined);
  const otherName = node && node.name !== host && `Node ${node.name}`;
  const remark = isBare ? 'Not in the cluster' : node?.isReady === false ? 'NotReady' : otherName;
  // A machine that has a card lists its add-ons there.
  const [addOn, ...otherAddOns] = layout.cards.has(host) ? [] : byImportance(view.pods);
  const prefix = host.slice(0, -shortName.length);
  // The table has its own rows for the other programs.
  const opensNode = /^(machine:|pod:|component:.*\/(kubelet|containerd|kube-proxy)$)/.test(marks.selected);
  return (
    <div
      className={`nopan ${css.column}`}
      style={boxStyle(place)}
      title={news}
      data-trouble={news !== undefined || undefined}
      data-believer={isBeliever || undefined}
      {...machineProps(view, marks)}
    >
      <b translate="no" style={{ '--letters': shortName.length } as CSSProperties}>
        {prefix !== '' && <small>{textWidth(prefix, 10) <= place.width - 4 && prefix}</small>}
        {shortName}
      </b>
      {zonesIn(layout.machines).length > 1 && <small title={zone}>zone {zone?.at(-1)}</small>}
      {rows.map(({ program, y }) => {
        const part = parts[program];
        if (part === undefined || (program === 'etcd' && !runsEtcd)) return null;
        return (
          <button
            key={program}
            className={css.cell}
            style={{ top: y - place.y - rowHeight / 2, height: rowHeight }}
            data-low={rowHeight < LOW_ROW || undefined}
            data-leads={part.role === 'leader'}
            {...partProps(host, program, part, marks)}
          >
            <Tile {...{ program, part, radius }}>
              {program === 'kubelet' && node && !isBare && <Heartbeat host={host} />}
            </Tile>
          </button>
        );
      })}
      {addOn && view.state !== 'off' && (
        <div className={css.addOns} style={{ height: addOnRow }} data-shows={addOnLook(nameWidth(addOn), place.width)}>
          <AddOns pods={[addOn]} host={host} look={look} {...marks} />
          {addOnRow > ADD_ON_PILL + 10 && <MoreAddOns pods={otherAddOns} />}
        </div>
      )}
      {!isUnderChip && (
        <span className={css.news}>
          {faultIconsOf(view, [])}
          {view.state === 'on' ? news : news && view.state}
          {news === undefined && remark && <small>{remark}</small>}
        </span>
      )}
      {opensNode && parts['kubelet'] && !layout.cards.has(host) && (
        <div className={css.node} style={{ left: layout.table.x + layout.table.width - place.x }} data-node>
          <p>{host} also runs</p>
          {(['containerd', 'kube-proxy'] as const).map(
            (program) =>
              parts[program] && (
                <button key={program} className={css.part} {...partProps(host, program, parts[program], marks)}>
                  <span translate="no">{partName(program)}</span>
                  <VersionTag part={parts[program]} />
                </button>
              ),
          )}
          <AddOns pods={view.state === 'off' ? view.pods : otherAddOns} host={host} look={look} {...marks} />
        </div>
      )}
    </div>
  );
});

function addOnLook(name: number, column: number): 'both' | 'name' | 'icon' {
  if (name + 24 <= column) return 'both';
  return name + 8 <= column ? 'name' : 'icon';
}

interface TileProps extends Pick<Row, 'program'> {
  readonly part: PartView;
  readonly radius: number;
  readonly children: ReactNode;
}

/** Filled: it works. A crown: it leads. An outline: it stands by or follows. Struck through: it has stopped. Dashed and empty: it is absent. */
function Tile({ program, part, radius, children }: TileProps): ReactNode {
  const { state, role, lease } = part;
  const look = state === 'running' ? role : state;
  return (
    <span className={css.tile} style={{ width: 2 * radius, height: 2 * radius }} data-role={look}>
      {lease ? (
        <>
          <svg className={css.lease} viewBox="0 0 20 20">
            <rect x={1} y={1} width={18} height={18} rx={4.5} pathLength={1} strokeDasharray={`${lease.share} 1`} />
          </svg>
          {lease.seconds}
        </>
      ) : (
        look !== 'missing' && look !== 'absent' && <ComponentIcon program={program} />
      )}
      {look === 'leader' && !lease && <Crown className={css.crown} />}
      {look === 'paused' && <Icon className={css.badge} name="pause" />}
      {look.endsWith('candidate') && <span className={css.badge}>?</span>}
      {children}
      <VersionTag part={part} />
    </span>
  );
}
