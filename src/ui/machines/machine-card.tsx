import { memo, type ReactNode } from 'react';
import { Crown, CROWN, Icon, type IconName } from '../base/icons.tsx';
import type { CardKind } from './card-pods.ts';
import { LOW_CARD } from '../stores/map-layout.ts';
import type { ChipView, MachineView, RingView } from './map-view.ts';
import type { Run } from '../session/run.ts';
import { useRun } from '../session/use-run.ts';
import type { Target } from '../../observe/model/target.ts';
import css from './map.module.css';
import { PodSquares } from './pod-squares.tsx';
import { VisitCounts } from './visit-counts.tsx';
import { shownNames } from '../../observe/model/shown-names.ts';

interface Props {
  readonly view: MachineView;
  /** Id of the part of this card that is selected, or that a dragged fault hovers over. */
  readonly selected: string;
  readonly aimed: string;
  readonly believer: boolean;
  /** There are many workers: the card has room for the name and the pods. */
  readonly small: boolean;
  readonly width: number;
  readonly height: number;
  /** The map shows what a component believes, and no watch tells of sites. */
  readonly unseen: boolean;
  readonly tag?: readonly [string, string] | undefined;
  readonly stale?: ReadonlySet<string> | undefined;
  readonly chosen: ReadonlySet<string>;
}

export const MachineCard = memo(function MachineCard(props: Props): ReactNode {
  const { view } = props;
  const { role } = view.machine;
  if (role === 'etcd' || role === 'control-plane' || role === 'worker') return <ComputerCard {...props} />;
  return <SiteCard {...props} />;
});

function classes(props: Props, ...more: (string | undefined)[]): string {
  const { view, selected, aimed, believer } = props;
  const id = `machine:${view.machine.name}`;
  return [
    css.machine,
    view.state === 'off' ? css.off : view.state === 'waiting' ? css.waiting : view.state === 'paused' ? css.paused : '',
    selected === id ? css.selected : '',
    aimed === id ? css.aimed : '',
    view.changing ? css.changing : '',
    believer ? css.believer : '',
    ...more,
  ].join(' ');
}

const WORDS: Readonly<Record<MachineView['state'], string>> = {
  on: 'on',
  off: 'powered off',
  paused: 'paused',
  waiting: 'not yet powered on',
};

function selectMachine(run: Run, view: MachineView): void {
  run.view.getState().select({ kind: 'machine', host: view.machine.name });
}

/** `worker-1, worker, on, 2 pods` */
function nameOf({ machine: { name, role }, changing, headline, state, pods }: MachineView): string {
  const count = pods.length === 1 ? '1 Pod' : `${pods.length} Pods`;
  return [
    name,
    ...(role === name ? [] : [role]),
    changing ? headline : WORDS[state],
    ...(pods.length === 0 ? [] : [count]),
  ].join(', ');
}

export function machineProps(
  run: Run,
  { view }: Pick<Props, 'view'>,
): {
  tabIndex: number;
  role: 'group';
  'aria-label': string;
  'data-target': string;
  'data-state': string;
  onClick: () => void;
  onKeyDown: (event: React.KeyboardEvent) => void;
  onFocus: (event: React.FocusEvent) => void;
} {
  return {
    tabIndex: 0,
    role: 'group',
    'aria-label': shownNames(nameOf(view)),
    'data-target': `machine:${view.machine.name}`,
    'data-state': view.state,
    onClick: () => selectMachine(run, view),
    onKeyDown: (event) => {
      if (event.target === event.currentTarget && event.key === 'Enter' && run.view.getState().armed === undefined)
        selectMachine(run, view);
    },
    onFocus: (event) => {
      if (event.target === event.currentTarget)
        run.view.getState().set({ focused: { kind: 'machine', host: view.machine.name } });
    },
  };
}

const MOST_MARKS = 3;

function ComputerCard(props: Props): ReactNode {
  const run = useRun();
  const { view, selected, aimed, small } = props;
  const { role } = view.machine;
  const control = role === 'control-plane';
  return (
    <div
      translate="no"
      className={classes(
        props,
        look(view),
        small ? css.brief : '',
        props.height === LOW_CARD.worker.height ? css.low : '',
      )}
      {...machineProps(run, props)}
    >
      {view.ring !== undefined && <Ring ring={view.ring} host={view.machine.name} selected={selected} aimed={aimed} />}
      <div className={css.name}>
        {view.state === 'off' && <Icon name="power" />}
        {view.state === 'paused' && <Icon name="pause" />}
        {view.machine.name}
        {view.faults.slice(0, role === 'etcd' ? 1 : MOST_MARKS).map(({ icon, text }) => (
          <span key={text} className={css.mark} title={text}>
            <Icon name={icon} />
          </span>
        ))}
        {small && view.state === 'on' && <Stopped chips={view.chips} />}
        {view.disks.length > 0 && (
          <span className={css.disks} title={`Cloud disks: ${view.disks.join(', ')}`}>
            <Icon name="disk" />
            {view.disks.length}
          </span>
        )}
      </div>
      {!small && (
        <>
          <div translate="yes" className={css.addr}>
            {view.headline}
          </div>
          <div className={css.chips}>
            {view.chips.map((chip) => (
              <Chip
                key={chip.program}
                chip={chip}
                host={view.machine.name}
                control={control}
                selected={selected}
                aimed={aimed}
              />
            ))}
          </div>
        </>
      )}
      {props.tag !== undefined && (
        <div translate="yes" className={css.tag}>
          <b>{props.tag[0]}</b>
          {props.tag[1]}
        </div>
      )}
      {role !== 'etcd' && (
        <PodSquares
          pods={view.pods}
          kind={kindOf(view, small)}
          width={props.width}
          height={props.height}
          host={view.machine.name}
          stale={props.stale}
          chosen={props.chosen}
        />
      )}
    </div>
  );
}

/** A small card shows only the components that do not run. */
function Stopped({ chips }: Pick<MachineView, 'chips'>): ReactNode {
  return chips
    .filter(({ state }) => state === 'exited' || state === 'paused')
    .map(({ program, label, state }) => (
      <span key={program} className={css.mark} title={`${label}: ${STATE_WORDS[state]}`}>
        <Icon name={state === 'paused' ? 'pause' : 'kill'} />
      </span>
    ));
}

function kindOf({ machine, ring }: MachineView, small: boolean): CardKind {
  if (machine.role === 'worker') return small ? 'small' : 'worker';
  return ring === undefined ? 'ringless' : 'control';
}

/** A control plane with external etcd needs no space for a ring. */
function look(view: MachineView): string | undefined {
  switch (view.machine.role) {
    case 'etcd':
      return css.etcd;
    case 'control-plane':
      return view.ring === undefined ? `${css.control} ${css.ringless}` : css.control;
    default:
      return css.worker;
  }
}

interface PartProps {
  readonly host: string;
  readonly selected: string;
  readonly aimed: string;
}

const STATE_WORDS: Readonly<Record<ChipView['state'], string>> = {
  running: 'running',
  paused: 'paused',
  exited: 'ended',
  absent: 'not started',
};

function partHandlers(run: Run, target: Target): { onClick: (event: React.MouseEvent) => void; onFocus: () => void } {
  return {
    onClick: (event) => {
      event.stopPropagation();
      run.view.getState().select(target);
    },
    onFocus: () => run.view.getState().set({ focused: target }),
  };
}

function Chip({
  chip,
  host,
  control,
  selected,
  aimed,
}: PartProps & { readonly chip: ChipView; readonly control: boolean }): ReactNode {
  const run = useRun();
  const id = `component:${host}/${chip.program}`;
  const look = [css.chip, chip.state === 'running' ? '' : css[chip.state], aimed === id ? css.aimedChip : ''].join(' ');
  return (
    <button
      type="button"
      className={look}
      aria-pressed={selected === id}
      aria-label={`${chip.program} on ${host}, ${STATE_WORDS[chip.state]}${chip.leads ? ', leader' : ''}`}
      title={chip.program}
      data-target={id}
      data-state={chip.state}
      {...(control ? { 'data-leads': chip.leads } : {})}
      {...partHandlers(run, { kind: 'component', host, program: chip.program })}
    >
      {chip.label}
      {chip.leads && <Crown className={css.crownMark} />}
    </button>
  );
}

/** An etcd member. The leader has a closed ring with a crown. The canvas draws a follower's moving arc. */
function Ring({ ring, host, selected, aimed }: PartProps & { readonly ring: RingView }): ReactNode {
  const run = useRun();
  const id = `component:${host}/etcd`;
  const alive = ring.state === 'running';
  return (
    <svg className={css.ring} viewBox="3 -8 60 110">
      <g
        className={`${css.ringButton} ${aimed === id ? css.aimedRing : ''}`}
        tabIndex={0}
        role="button"
        aria-pressed={selected === id}
        aria-label={`etcd on ${host}, ${STATE_WORDS[ring.state]}, ${ring.role}${ring.term === 0 ? '' : `, term ${ring.term}`}`}
        data-target={id}
        data-state={ring.state}
        data-leads={ring.leads}
        {...partHandlers(run, { kind: 'component', host, program: 'etcd' })}
        onKeyDown={(event) => {
          if (event.key === 'Enter' && run.view.getState().armed === undefined)
            run.view.getState().select({ kind: 'component', host, program: 'etcd' });
        }}
      >
        <circle className={css.focus} cx={33} cy={47} r={26} />
        <circle
          className={ring.leads ? css.leaderRing : `${css.track} ${alive ? '' : css.dead}`}
          cx={33}
          cy={47}
          r={20}
        />
        {ring.leads && <path className={css.ringCrown} transform="translate(28 33.5)" d={CROWN} />}
        <text
          className={`${css.ringText} ${ring.leads ? css.strong : ''} ${alive ? '' : css.dim}`}
          x={33}
          y={ring.leads ? 54 : 51}
        >
          etcd
        </text>
      </g>
    </svg>
  );
}

const SITES: Readonly<Record<string, { readonly icon: IconName; readonly name?: string; readonly under?: string }>> = {
  laptop: { icon: 'laptop', under: 'kubectl' },
  door: { icon: 'plug', name: 'your kubectl', under: 'outside' },
  balancer: { icon: 'balancer', under: ':6443' },
  internet: { icon: 'internet' },
  cloud: { icon: 'cloud' },
  registry: { icon: 'registry' },
};

function SiteCard(props: Props): ReactNode {
  const run = useRun();
  const { view } = props;
  const site = SITES[view.machine.role];
  return (
    <div
      className={classes(
        props,
        css.site,
        view.machine.role === 'internet' ? css.internet : '',
        props.unseen ? css.unseen : '',
      )}
      {...machineProps(run, props)}
    >
      {site !== undefined && <Icon name={view.state === 'off' ? 'power' : site.icon} />}
      <b translate="no">{site?.name ?? view.machine.name}</b>
      {view.machine.role === 'internet' && <VisitCounts />}
      {site?.under !== undefined && <span translate="no">{site.under}</span>}
      {view.machine.role === 'cloud' && Number(view.headline) > 0 && (
        <span className={css.rents} title="Service load balancers">
          <Icon name="balancer" />
          {view.headline}
        </span>
      )}
    </div>
  );
}
