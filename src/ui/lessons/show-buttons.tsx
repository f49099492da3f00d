import type { ReactNode } from 'react';
import type { Judge } from '../../course/judge.ts';
import type { Show } from '../../course/lesson.ts';
import { useRun } from '../session/use-run.ts';
import { useGuide } from '../stores/guide.ts';
import type { PhoneTab } from '../widgets/panes/frame.ts';
import { useHasMapPreview, useScreen } from '../widgets/panes/frame-store.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import css from './lesson.module.css';
import { Button } from './parts.tsx';
import { applyShow } from './shows.ts';

interface Destination {
  readonly label: string;
  readonly tab: PhoneTab;
  readonly showsRecords?: boolean;
}

const RECORD_NAMES: Readonly<Record<string, string>> = { etcd: 'etcd log', internet: 'requests', invariants: 'checks' };

function destinationsOf(show: Show, isMapInView: boolean): Destination[] {
  const { inside = 'off', charts = 'off', follow, records = 'off', editor = 'off', select, view, belief } = show;
  const all: Destination[] = [];
  if (inside !== 'off') all.push({ label: 'Show the cutaway', tab: 'cluster' });
  else if (charts !== 'off') all.push({ label: 'Show the metrics', tab: 'cluster' });
  else if (follow === 'on' || (!isMapInView && (select ?? view ?? belief) !== undefined))
    all.push({ label: 'Show the map', tab: 'cluster' });
  if (records !== 'off')
    all.push({ label: `Show the ${RECORD_NAMES[records] ?? records}`, tab: 'terminal', showsRecords: true });
  if (editor !== 'off') all.push({ label: `Open ${editor}`, tab: 'terminal' });
  return all;
}

/** On a phone, what a `show` block opens may be behind another tab, so the text gets buttons that lead there. */
export function ShowButtons({ show, judge }: { readonly show: Show; readonly judge: Judge }): ReactNode {
  const run = useRun();
  const destinations = destinationsOf(show, useHasMapPreview());
  if (!useIsPhone() || destinations.length === 0) return null;
  const open = ({ tab, showsRecords = false }: Destination): void => {
    applyShow(run, judge, show);
    run.view.getState().set({ showsRecords });
    useGuide.setState({ inspects: false });
    useScreen.setState({ tab });
  };
  return (
    <p className={css.row}>
      {destinations.map((destination) => (
        <Button key={destination.label} onClick={() => open(destination)}>
          {destination.label}
        </Button>
      ))}
    </p>
  );
}
