import { memo, useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import app from '../widgets/app.module.css';
import { actionMarks, type ActionMark } from './action-marks.ts';
import { instant } from '../../observe/selectors/time-text.ts';
import { scaleOf } from '../timeline/timeline-lanes.ts';
import { NoticeMarks } from './notice-marks.tsx';
import { actionsIn, titleOf } from '../session/branches/actions.ts';
import { usePage, useRun, useRunState, useTrace } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import { percent } from '../timeline/line.tsx';
import { useIsWaiting } from './branch-card.tsx';
import css from './branches.module.css';
import { TimelineMark } from './timeline-mark.tsx';
import { useBranches, useBranchesState } from './use-branches.ts';

/** The marks of actions and notices. */
export function TimelineTools(): ReactNode {
  const branches = useBranches();
  const shown = useBranchesState((state) => state.shown);
  const end = useTrace(({ live }) => scaleOf(live.status.now).end);
  const isVeiled = useVeil() === 'exercise';
  const from = branches.get(shown)?.from;
  return (
    <div className={css.over}>
      {from !== undefined && <i className={css.parting} style={{ left: percent(from.at, end) }} />}
      <Unlived end={end} />
      <NoticeMarks end={end} />
      {!isVeiled && <Marks end={end} />}
    </div>
  );
}

/** The lanes light up as the replay passes them. */
function Unlived({ end }: { readonly end: number }): ReactNode {
  const arriving = useRunState((state) => state.arriving);
  if (!useIsWaiting() || arriving === undefined) return null;
  return <i className={css.unlived} style={{ left: percent(Math.min(arriving.now, end), end) }} />;
}

const Marks = memo(function Marks({ end }: { readonly end: number }): ReactNode {
  const run = useRun();
  const actions = useStore(run.work.state, (state) => state.actions);
  // A command gets its flag with its first write.
  const flags = useTrace(({ live }) => {
    const { faults, commands } = live.model.history;
    return faults.items.length + commands.items.filter(({ writes }) => writes.length > 0).length;
  });
  const marks = useMemo(
    () => (actions + flags === 0 ? [] : actionMarks(actionsIn(run), run.trace.getState().live.model.history, end)),
    [run, actions, flags, end],
  );
  return marks.map((mark) => <Mark key={mark.at} mark={mark} end={end} />);
});

function Mark({ mark: { at, room, actions }, end }: { readonly mark: ActionMark; readonly end: number }): ReactNode {
  const page = usePage();
  const run = useRun();
  const label = `${instant(at)}: ${actions.map(titleOf).join(', ')}`;
  return (
    <TimelineMark at={at} room={room} end={end} label={`Action at ${label}`} title={`${label}. Without it?`}>
      {actions.map((action) => (
        <div key={action.inputs[0]} role="group" aria-label={titleOf(action)}>
          <button
            type="button"
            className={css.time}
            title="Show this moment"
            onClick={() => run.playhead.lookAt(action.at)}
          >
            {instant(action.at)}
          </button>
          <code translate="no">{titleOf(action)}</code>
          <button
            type="button"
            className={app.button}
            onClick={() =>
              void import('../what-if/compare-runs.ts').then(({ compareWithout }) => compareWithout(page, run, action))
            }
          >
            Without it?
          </button>
        </div>
      ))}
    </TimelineMark>
  );
}
