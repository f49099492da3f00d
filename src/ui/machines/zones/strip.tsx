// The line below the zones: the folded control plane, the Pending Pods, and what lies outside the cluster.
import { useMemo, type ReactNode } from 'react';
import { WAITING_PODS } from '../../../explain/subject.ts';
import { reachOf } from '../../../observe/diagnosis/reach.ts';
import { API_MARKS } from '../../../observe/selectors/pod-marks.ts';
import { Icon } from '../../base/icons.tsx';
import { FaultChip } from '../../palette/fault-chip.tsx';
import { Pile } from '../../pile/pile.tsx';
import type { ShownPod } from '../../selectors/pod-status.ts';
import { useRun, useRunState } from '../../session/use-run.ts';
import type { Role } from '../../stores/map-layout.ts';
import type { TraceState } from '../../stores/trace-store.ts';
import type { MapChip } from '../chip-places.ts';
import { partText, type MachineView } from '../map-view.ts';
import { machineProps, partName, SITE_NAMES, type Marks } from '../marks.ts';
import { PodSquares } from '../pod-squares.tsx';
import { stable, useDerived, type Shown } from '../shown-map.ts';
import { Visits } from '../sites.tsx';
import { isOnMap } from '../used-links.ts';
import { pitchFor, squaresIn, type GroupedLook } from './node-tile.tsx';
import { newsOf } from './node-words.ts';
import css from './zones.module.css';

interface Props {
  readonly shown: Shown;
  readonly look: GroupedLook;
  readonly chips: readonly MapChip[];
  readonly marksOf: (host: string) => Marks;
  readonly isUnfolded: boolean;
  readonly toggle: () => void;
}

export function Strip({ shown, look, chips, marksOf, isUnfolded, toggle }: Props): ReactNode {
  const isSnapshot = useRunState((state) => state.isSnapshot);
  const readQuorum = useMemo(() => stable(({ model }: TraceState) => reachOf(model.world).quorum), []);
  const { together, needed, members } = useDerived(readQuorum, ['machines', 'faults']);
  const pills = (...roles: Role[]): ReactNode =>
    [...shown.view.values()]
      .filter((view) => roles.includes(view.machine.role) && isOnMap(view))
      .map((view) => {
        const { name } = view.machine;
        return <Pill key={name} view={view} chip={chips.find(({ host }) => host === name)} {...marksOf(name)} />;
      });
  return (
    <div className={css.strip}>
      <div role="group" aria-label="control plane">
        <button type="button" className={css.fold} aria-expanded={isUnfolded} data-tab-stop onClick={toggle}>
          <Icon name="down" />
          {isSnapshot ? 'Managed control plane' : 'Control plane'}
        </button>
        {!isUnfolded && pills('control-plane', 'etcd')}
        {!isUnfolded && together < needed && members > 1 && <b data-bad>No quorum</b>}
      </div>
      <Pending pods={shown.waiting} look={look} {...marksOf('')} />
      {!isSnapshot && (
        <div role="group" aria-label="outside">
          {pills('cloud', 'registry', 'internet')}
          <div className={css.pile}>{shown.stale === undefined && <Pile />}</div>
        </div>
      )}
    </div>
  );
}

function Pill({ view, chip, ...marks }: Marks & { view: MachineView; chip: MapChip | undefined }): ReactNode {
  const { name, shortName = name, role } = view.machine;
  const site = SITE_NAMES[role];
  const stopped = Object.entries(view.parts).find(([, { state }]) => state === 'exited' || state === 'paused');
  const news = newsOf(view) ?? (stopped && `${partName(stopped[0])} ${partText(stopped[1])}`);
  return (
    <div
      className={css.pill}
      data-trouble={news !== undefined || view.faults.length > 0 || undefined}
      aria-description={news}
      {...machineProps(view, marks, site)}
    >
      <span translate={site === undefined ? 'no' : undefined}>{site ?? shortName}</span>
      {role === 'internet' && <Visits />}
      {chip ? <FaultChip id={chip.id} text={chip.texts[0]} /> : news && <small data-bad>{news}</small>}
    </div>
  );
}

const PENDING = { x: 0, y: 2, width: 204, height: 24 };
const PENDING_PITCH = 17;
const MAX_DRAWN = 250;

function Pending({ pods, look, ...marks }: Marks & { pods: readonly ShownPod[]; look: GroupedLook }): ReactNode {
  const run = useRun();
  if (pods.length === 0) return null;
  const drawn = look.sort(pods.slice(0, MAX_DRAWN));
  const pitch = pitchFor(drawn.length, PENDING, PENDING_PITCH);
  const area = drawn.length * pitch <= PENDING.width ? { ...PENDING, y: 7 } : PENDING;
  return (
    <section className={css.pending} aria-label="unscheduled Pods">
      <button
        type="button"
        title="Pods that have not been scheduled to a node yet"
        onClick={() => run.view.getState().select({ kind: 'object', key: WAITING_PODS })}
      >
        {pods.length} Pending
      </button>
      <div style={{ width: Math.min(PENDING.width, drawn.length * pitch) }}>
        <PodSquares grid={squaresIn(drawn, area, pitch)} host="" look={{ ...look, words: API_MARKS }} {...marks} />
      </div>
    </section>
  );
}
