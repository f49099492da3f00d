// The boxes around the cluster: its clients, its load balancers, its visitors and the cloud.
import { memo, useMemo, type ReactNode } from 'react';
import { resultOf } from '../../api/visitors.ts';
import { addCounts, NO_VISITS, totalOf } from '../../observe/model/fold-traffic.ts';
import { recentCounts } from '../../observe/selectors/load.ts';
import { thousands } from '../../observe/selectors/time-text.ts';
import { useTrace } from '../session/use-run.ts';
import type { Box, Role } from '../stores/map-layout.ts';
import type { TraceState } from '../stores/trace-store.ts';
import type { MachineView } from './map-view.ts';
import { boxStyle, machineProps, SITE_NAMES, type Marks } from './marks.ts';
import { FaultIcons } from './node-card.tsx';
import { stable, useDerived } from './shown-map.ts';
import css from './sites.module.css';

interface Props extends Marks {
  readonly view: MachineView;
  readonly box: Box;
  readonly role: Role | 'entrance';
}

export const Site = memo(function Site({ view, box, role, ...marks }: Props): ReactNode {
  // Once the browser has sent requests from the laptop, kubectl is no longer its only client.
  const hasBrowsed = useTrace(({ model }) => role === 'laptop' && model.history.pageLoads.items.length > 0);
  const name = hasBrowsed ? 'Laptop' : SITE_NAMES[role];
  return (
    <div
      className={`nopan ${css.site}`}
      style={boxStyle(box)}
      title={view.machine.container}
      data-site={role}
      {...machineProps(view, marks, name)}
    >
      <b translate={role === 'laptop' && !hasBrowsed ? 'no' : undefined}>
        <FaultIcons view={view} />
        {name}
      </b>
      {role === 'internet' && <Visits />}
    </div>
  );
});

const SHOWN_RESULTS = 10;

/** The counts are those of the last ten seconds, or of all visits once they have stopped. */
function readVisits({ model: { world, history } }: TraceState) {
  const all = [...world.visits.values()].reduce(addCounts, NO_VISITS);
  const recent = [...world.visits.keys()].map((url) => recentCounts(world, url)).reduce(addCounts, NO_VISITS);
  const isRecent = totalOf(recent) > 0;
  const counts = isRecent ? recent : all;
  const { slow, rejected, failed } = counts;
  return {
    percent: totalOf(counts) === 0 ? undefined : Math.floor((100 * counts.served) / totalOf(counts)),
    period: isRecent ? 'The last ten seconds' : 'All requests so far',
    slow,
    rejected,
    failed,
    failedEarlier: failed === 0 ? all.failed : 0,
    last: history.answers.items.slice(-SHOWN_RESULTS).map(resultOf),
  };
}

function Visits(): ReactNode {
  const read = useMemo(() => stable(readVisits), []);
  const { percent, period, slow, rejected, failed, failedEarlier, last } = useDerived(read, []);
  if (percent === undefined) return <small>none yet</small>;
  const result = failed + rejected > 0 ? 'failed' : slow > 0 ? 'slow' : 'served';
  const bad = [
    failed > 0 && `${thousands(failed)} failed`,
    rejected > 0 && `${thousands(rejected)} got 4xx`,
    slow > 0 && `${thousands(slow)} slow`,
  ].filter(Boolean);
  return (
    <div className={css.visits} role="group" aria-label="requests" data-result={result} title={period}>
      <strong>{percent}%</strong> <small>{slow > 0 ? 'served on time' : 'served'}</small>
      <span aria-hidden="true">
        {last.map((outcome, i) => (
          <i key={i} data-outcome={outcome} />
        ))}
      </span>
      {bad.length > 0 ? (
        <em> {bad.join(', ')}</em>
      ) : (
        failedEarlier > 0 && <small> {thousands(failedEarlier)} failed earlier</small>
      )}
    </div>
  );
}
