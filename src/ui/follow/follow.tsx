import { Suspense, type ReactNode } from 'react';
import { Boundary, late } from '../widgets/boundary.tsx';
import { useIsUntouched, useRun, useView } from '../session/use-run.ts';
import css from './follow-button.module.css';

const FollowBar = late(async () => (await import('./follow-bar.tsx')).FollowBar);
const FollowedHop = late(async () => (await import('./followed-hop.tsx')).FollowedHop);

/** Starts and ends "Follow my command". */
export function FollowButton(): ReactNode {
  const { view, trace, playhead } = useRun();
  const isUntouched = useIsUntouched();
  const following = useView((state) => state.follow !== undefined);
  const toggle = (): void => {
    const command = trace.getState().live.model.history.chains.list.at(-1)?.id;
    if (!following) return view.getState().set({ follow: { command }, mode: 'machines', belief: false, large: false });
    view.getState().set({ follow: undefined });
    playhead.backToNow();
  };
  if (isUntouched && !following) return null;
  return (
    <button
      type="button"
      className={css.start}
      data-follow
      title="Step through all that your last command caused"
      aria-pressed={following}
      onClick={toggle}
    >
      Follow my command
    </button>
  );
}

/** The steps, while the user follows a command. */
export function FollowSteps(): ReactNode {
  const following = useView((view) => view.follow !== undefined);
  return (
    following && (
      <Boundary part="The list of steps">
        <FollowBar />
      </Boundary>
    )
  );
}

/** The hop of the shown step, on the map of machines. */
export function FollowOverlay(): ReactNode {
  const step = useView((view) => view.follow?.step ?? view.lit);
  return <Suspense fallback={null}>{step !== undefined && <FollowedHop step={step} />}</Suspense>;
}
