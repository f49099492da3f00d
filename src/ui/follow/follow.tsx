import { Suspense, type ReactNode } from 'react';
import { Boundary, late } from '../widgets/boundary.tsx';
import { useIsUntouched, useRun, useTrace, useView } from '../session/use-run.ts';
import { useHidesCluster, useVeil } from '../stores/guide.ts';
import type { Layout } from '../stores/map-layout.ts';
import type { Followed } from '../stores/view-store.ts';
import { JOURNEYS, startFollowing, stopFollowing } from './open.ts';
import css from './follow-button.module.css';

const FollowBar = late(async () => (await import('./follow-bar.tsx')).FollowBar);
const FollowedHop = late(async () => (await import('./followed-hop.tsx')).FollowedHop);
const RequestPath = late(async () => (await import('./followed-hop.tsx')).RequestPath);

const TITLES = {
  command: 'Step through everything that your last command caused',
  request: 'Step through a request’s path to its Pod',
};

/** Starts and ends a journey. */
export function FollowButton({ kind }: Pick<Followed, 'kind'>): ReactNode {
  const run = useRun();
  const isUntouched = useIsUntouched();
  const hasTraffic = useTrace(({ live: { model } }) => model.world.visits.size + model.world.traffic.tallies.size > 0);
  const following = useView((state) => state.follow?.kind === kind);
  const isVeiled = useVeil() !== undefined;
  if (useHidesCluster()) return null;
  if ((kind === 'command' ? isUntouched : isVeiled || !hasTraffic) && !following) return null;
  return (
    <button
      type="button"
      className={css.start}
      data-follow={kind}
      title={TITLES[kind]}
      aria-pressed={following}
      onClick={() => (following ? stopFollowing(run) : startFollowing(run, { kind }))}
    >
      {JOURNEYS[kind]}
    </button>
  );
}

/** The steps, while the user follows a command or a request. */
export function FollowSteps(): ReactNode {
  const followed = useView((view) => view.follow);
  if (useHidesCluster()) return null;
  return (
    followed && (
      <Boundary part="The list of steps">
        <FollowBar key={followed.kind} {...followed} />
      </Boundary>
    )
  );
}

/** The hop of the shown step or the path of the selected request, on the map of machines. */
export function FollowOverlay({ layout }: { readonly layout: Layout }): ReactNode {
  const step = useView((view) => view.follow?.step ?? view.lit);
  const request = useView(({ selected }) => (selected?.kind === 'request' ? selected.id : undefined));
  return (
    <Suspense fallback={null}>
      {step ? (
        <FollowedHop step={step} layout={layout} />
      ) : (
        request !== undefined && <RequestPath id={request} layout={layout} />
      )}
    </Suspense>
  );
}
