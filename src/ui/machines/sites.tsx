// The boxes around the cluster: its clients, its load balancers, its visitors and the cloud.
import { memo, useMemo, type ReactNode } from 'react';
import { addCounts, NO_VISITS, totalOf } from '../../observe/model/fold-traffic.ts';
import { recentCounts } from '../../observe/selectors/load.ts';
import { useTrace } from '../session/use-run.ts';
import type { Box, Role } from '../stores/map-layout.ts';
import type { TraceState } from '../stores/trace-store.ts';
import { fitChips, SMALL_CHIP_TEXT, type MapChip } from './chip-places.ts';
import { faultIconsOf, PlacedChip } from './chips.tsx';
import type { MachineView } from './map-view.ts';
import { boxStyle, machineProps, SITE_NAMES, type Marks } from './marks.ts';
import { stable, useDerived } from './shown-map.ts';
import css from './sites.module.css';

interface Props extends Marks {
  readonly view: MachineView;
  readonly box: Box;
  readonly role: Role | 'entrance';
  /** Set if there is room for a chip below it. */
  readonly chips?: readonly MapChip[] | undefined;
}

/** A chip may reach this far into the space for the lanes. */
const OVERHANG = 20;

export const Site = memo(function Site({ view, box, role, chips: all = [], ...marks }: Props): ReactNode {
  const chips = fitChips(
    all.filter(({ host }) => host === view.machine.name),
    box.width + OVERHANG,
    SMALL_CHIP_TEXT,
  ).slice(0, 1);
  // Once the browser has sent requests from the laptop, kubectl is no longer its only client.
  const hasBrowsed = useTrace(({ model }) => role === 'laptop' && model.history.pageLoads.items.length > 0);
  const name = hasBrowsed ? 'Laptop' : SITE_NAMES[role];
  return (
    <div
      className={`nopan ${css.site}`}
      style={boxStyle(box)}
      title={view.machine.container}
      data-site={role}
      data-low={box.height < 30 || undefined}
      {...machineProps(view, marks, name)}
    >
      <b translate={role === 'laptop' && !hasBrowsed ? 'no' : undefined}>
        {faultIconsOf(view, chips)}
        {name}
      </b>
      {role === 'internet' && <Visits />}
      {chips.map((chip) => (
        <PlacedChip
          key={chip.id}
          chip={chip}
          size={SMALL_CHIP_TEXT}
          style={{ top: box.height + 2, right: Math.max(0, (box.width - chip.width) / 2) }}
        />
      ))}
    </div>
  );
});

/** The counts are those of the last ten seconds, or of all visits once they have stopped. */
function readVisits({ model: { world } }: TraceState) {
  const all = [...world.visits.values()].reduce(addCounts, NO_VISITS);
  const recent = [...world.visits.keys()].map((url) => recentCounts(world, url)).reduce(addCounts, NO_VISITS);
  const isRecent = totalOf(recent) > 0;
  const counts = isRecent ? recent : all;
  const { slow, rejected, failed } = counts;
  return {
    percent: totalOf(counts) === 0 ? undefined : Math.floor((100 * counts.served) / totalOf(counts)),
    period: isRecent ? 'The last ten seconds' : 'All requests so far',
    isSlow: slow > 0,
    isFailing: failed + rejected > 0,
  };
}

/** How the visitors are doing now. The pile has what they have suffered. */
export function Visits(): ReactNode {
  const read = useMemo(() => stable(readVisits), []);
  const { percent, period, isSlow, isFailing } = useDerived(read, []);
  if (percent === undefined) return <small>none yet</small>;
  const unlessFailing = isSlow ? 'slow' : 'served';
  return (
    <div
      className={css.visits}
      role="group"
      aria-label="requests"
      data-result={isFailing ? 'failed' : unlessFailing}
      title={period}
    >
      <strong>{percent}%</strong> <small>{isSlow ? 'on time' : 'served'}</small>
    </div>
  );
}
