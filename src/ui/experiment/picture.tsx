// A column's small picture: the Machines, Apps or Calls view, reduced to what can be compared at a glance.
import { memo, type ReactNode } from 'react';
import type { Experiment } from '../../course/experiment/experiment.ts';
import { WAITING_PODS } from '../../explain/subject.ts';
import { groupBy } from '../../lib/group-by.ts';
import { statusesOf } from '../../observe/diagnosis/pod-report.ts';
import { etcdLeader } from '../../observe/model/leaders.ts';
import type { Target } from '../../observe/model/target.ts';
import { callGraphOf } from '../../observe/selectors/call-graph.ts';
import { counted } from '../../observe/selectors/words.ts';
import { SECOND } from '../../sim/env.ts';
import { showsNamespace, type Apps } from '../apps/apps.ts';
import { objectAt, tint, useChoose, useDropTarget } from '../apps/choose.ts';
import { columnsOf, narrowName } from '../apps/columns.ts';
import { podsOfRow, type AppPod, type Column, type Row } from '../apps/model.ts';
import { useApps } from '../apps/use-apps.ts';
import { pictureOf } from '../calls/picture.ts';
import { arrowText, labelOf, lookOf } from '../calls/words.ts';
import { shownLoad } from '../selectors/pod-load.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import { useRun, useRunState } from '../session/use-run.ts';
import { targetId } from '../stores/view-store.ts';
import { labelsOf, Pods, statesText } from './picture-pods.tsx';
import css from './picture.module.css';
import { useExperiment } from './use-comparison.ts';
import type { Reading } from './use-reading.ts';

interface Props {
  readonly view: Experiment['view'];
  readonly showsControlPlane: boolean;
  /** Loads, rates and clocks are read again with each reading. */
  readonly reading: Reading;
}

export function Picture(props: Props): ReactNode {
  return <Drawing apps={useApps()} {...props} />;
}

const Drawing = memo(function Drawing({ view, ...props }: Props & { readonly apps: Apps }): ReactNode {
  const View = { machines: Machines, apps: Workloads, calls: Calls }[view];
  return (
    <div className={css.picture} role="group" aria-label={view} data-framed={View !== Machines || undefined}>
      <View {...props} />
    </div>
  );
});

type ViewProps = Omit<Props, 'view'> & { readonly apps: Apps };

/** A part that Why? explains and that takes faults. */
function Part({ target, ...rest }: { readonly target: Target | undefined } & React.ComponentProps<'button'>) {
  return <button {...useChoose(target)} {...useDropTarget(target)} disabled={target === undefined} {...rest} />;
}

/** With more machines, or more Pods for each, Pods become small squares. */
const MAX_ROOMY = { machines: 4, pods: 3 };
const MAX_NAMED_MACHINES = 9;

function Machines({ apps, showsControlPlane, reading }: ViewProps): ReactNode {
  const { world } = useRun().trace.getState().model;
  const known = useRunState((state) => state.machines);
  const planes = new Set(known.flatMap(({ name, role }) => (role === 'control-plane' ? name : [])));
  const machines = known.map((one) =>
    showsControlPlane && planes.has(one.name) ? { ...one, isWorkerToo: true } : one,
  );
  const sources = { world, objects: apps.objects, machines, belief: false, now: reading.now };
  const [, ...tiles] = columnsOf(sources, apps.pods);
  const podsOn = ({ hosts }: Column): AppPod[] => apps.pods.filter(({ node }) => hosts.includes(node));
  const isPlane = (tile: Column): boolean => planes.has(tile.id) && podsOn(tile).length === 0;
  const workers = tiles.filter((tile) => !isPlane(tile));
  const zones = [...groupBy(workers, ({ zone = '' }) => zone)];
  const across = zones.length > 1 ? zones.length : workers.length;
  const isRoomy =
    across <= MAX_ROOMY.machines && workers.length <= MAX_NAMED_MACHINES && apps.pods.length <= MAX_ROOMY.pods * across;
  // The verdicts below tell more about the workloads than their colours could.
  const { judgesWorkloads } = useExperiment().comparison;
  const labels = isRoomy ? labelsOf(apps, apps.rows.length > 1) : undefined;
  const leader = etcdLeader(world)?.host;
  const tile = (machine: Column): ReactNode => (
    <Machine
      key={machine.id}
      machine={machine}
      isNarrow={workers.length > MAX_NAMED_MACHINES}
      role={machine.id === leader && isPlane(machine) ? 'etcd leader' : ''}
    >
      {judgesWorkloads ? (
        <span className={css.count}>{counted(podsOn(machine).length, 'Pod')}</span>
      ) : (
        <Pods pods={podsOn(machine)} labels={labels} room={workers.length > MAX_NAMED_MACHINES ? 3 : 12} />
      )}
    </Machine>
  );
  // Every new Pod lacks a node for a moment.
  const waiting = apps.pods.filter(({ node, createdAt }) => node === '' && reading.now - createdAt >= SECOND);
  return (
    <>
      {tiles.some(isPlane) && <div className={`${css.tiles} ${css.planes}`}>{tiles.filter(isPlane).map(tile)}</div>}
      <div className={css.zones} data-zones={zones.length > 1 || undefined}>
        {zones.map(([zone, own]) => (
          <div key={zone} className={css.tiles}>
            {zones.length > 1 && <small translate="no">{zone}</small>}
            {own.map(tile)}
          </div>
        ))}
      </div>
      <div className={css.notes}>
        {labels === undefined &&
          !judgesWorkloads &&
          apps.rows.slice(0, MAX_LEGEND).map((row) => (
            <span key={row.id} style={tint(podsOfRow(row).at(-1)?.colour ?? 0)} translate="no">
              <i /> {row.name}
            </span>
          ))}
        <span>{statesText(apps.pods.filter(({ node }) => node !== ''))}</span>
        {waiting.length > 0 && (
          <>
            <Part target={objectAt(WAITING_PODS)} data-target={undefined} className={css.bad}>
              {statesText(waiting)}
            </Part>
            {waiting.length <= MAX_LEGEND && <Pods pods={waiting} labels={undefined} room={MAX_LEGEND} />}
          </>
        )}
      </div>
    </>
  );
}

const MAX_LEGEND = 4;

interface MachineProps {
  readonly machine: Column;
  readonly isNarrow: boolean;
  readonly role: string;
  readonly children: ReactNode;
}

function Machine({ machine, isNarrow, role, children }: MachineProps): ReactNode {
  const { id, hosts, title, shortTitle = title, look, state, short, remarks } = machine;
  const target: Target | undefined = hosts.length === 1 ? { kind: 'machine', host: id } : undefined;
  const words: Partial<Record<string, string>> = { ok: role, taint: role, 'cord.': 'cordoned', off: 'off' };
  const word = words[short] ?? state;
  const all = [title, state, role, ...remarks].filter(Boolean).join(', ');
  return (
    <div
      className={css.machine}
      data-target={target && targetId(target)}
      data-look={look}
      data-narrow={isNarrow || undefined}
      data-off={look === 'off' || undefined}
    >
      <Part target={target} title={all} aria-label={all}>
        <span translate="no">{isNarrow ? narrowName(machine) : shortTitle}</span>{' '}
        {word !== '' && <b>{isNarrow ? short : word}</b>}
      </Part>
      {children}
    </div>
  );
}

const MAX_ROOMY_ROWS = 2;
const MAX_LABELLED_PODS = 8;

function Workloads({ apps }: ViewProps): ReactNode {
  const isRoomy = apps.rows.length <= MAX_ROOMY_ROWS;
  const labels = isRoomy ? labelsOf(apps, false) : undefined;
  if (apps.rows.length === 0) return <p className={css.notes}>No applications are running.</p>;
  return apps.rows.map((row) => {
    const pods = podsOfRow(row);
    return (
      <div key={row.id} className={css.workload} data-compact={!isRoomy || undefined}>
        <Part target={objectAt(row.key)}>
          <b translate="no">{row.namespace === 'default' ? row.name : `${row.namespace}/${row.name}`}</b>{' '}
          <span className={row.wanted && readyIn(row) === 0 ? css.bad : undefined}>{readyText(row)}</span>
        </Part>
        <Pods
          pods={pods}
          labels={pods.length <= MAX_LABELLED_PODS ? labels : undefined}
          room={isRoomy ? 32 : 6}
          showsLoad={isRoomy}
        />
        <Troubles pods={pods} apps={apps} />
      </div>
    );
  });
}

const readyIn = (row: Row): number => podsOfRow(row).filter(({ shape }) => shape === 'running').length;

const readyText = (row: Row): string =>
  row.wanted === undefined ? row.state : `${readyIn(row)} of ${row.wanted} Ready`;

/** The states of a workload's Pods, their restarts, and the load of the busiest one. */
function Troubles({ pods, apps }: { readonly pods: readonly AppPod[]; readonly apps: Apps }): ReactNode {
  const { world } = useRun().trace.getState().model;
  const uids = new Set(pods.map(({ uid }) => uid));
  const statuses = apps.objects('pods').flatMap(({ uid, object }) => (uids.has(uid) ? statusesOf(object) : []));
  const restarts = statuses.reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
  const [load] = pods.flatMap(({ uid }) => shownLoad(world, uid) ?? []).sort((a, b) => b.percent - a.percent);
  const loadText = load && `${pods.length > 1 ? 'busiest Pod: ' : ''}${load.words || `CPU ${load.use}`}`;
  const texts = [statesText(pods), restarts > 0 && counted(restarts, 'restart'), loadText];
  return <p className={css.notes}>{texts.filter(Boolean).join(' · ')}</p>;
}

function Calls({ apps }: ViewProps): ReactNode {
  const { world } = useRun().trace.getState().model;
  const isShown = (namespace: string): boolean => showsNamespace({}, namespace);
  const { cards, arrows } = pictureOf(callGraphOf(world), apps, useFaultMarks(), isShown, undefined);
  if (arrows.length === 0) return <p className={css.notes}>There is no traffic yet.</p>;
  const labels = arrows.length === 1 ? labelsOf(apps, false) : undefined;
  return (
    <div className={css.calls}>
      {arrows.map((arrow) => {
        const { target, pods = [] } = cards.find(({ id }) => id === arrow.to) ?? {};
        const { above, below } = labelOf({ ...arrow, faults: [] }, false);
        return (
          <div key={arrow.id}>
            <span translate="no">{arrow.caller}</span>
            <Part
              target={arrow.target}
              className={css.arrow}
              aria-label={arrowText(arrow, false)}
              data-look={lookOf(arrow)}
            >
              {[above, below].filter(Boolean).join(', ')}
            </Part>
            <Part target={target}>
              <b translate="no">{arrow.callee}</b>
            </Part>
            <Pods pods={pods} labels={labels} room={3} showsLoad={labels !== undefined} />
            {arrows.length <= MAX_ROOMY_ROWS && <Troubles pods={pods} apps={apps} />}
          </div>
        );
      })}
    </div>
  );
}
