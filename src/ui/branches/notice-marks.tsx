import { memo, type ReactNode } from 'react';
import type { Notice } from '../../observe/notices/notice.ts';
import { effectOfNotice } from '../../proof/effect.ts';
import type { Micros } from '../../sim/env.ts';
import app from '../widgets/app.module.css';
import { instant } from '../../observe/selectors/time-text.ts';
import { flagsOf, placeFlags } from '../timeline/timeline-flags.ts';
import marks from './branches.module.css';
import { TimelineMark } from './timeline-mark.tsx';
import { useRun, useTrace } from '../session/use-run.ts';
import { useCanProve } from '../proof/proof-layer.tsx';
import { openProof } from '../proof/proof-store.ts';
import css from '../proof/proof.module.css';

/** Shares of the timeline's width. A mark keeps this distance from the next one, so that both are large enough for a finger. */
const APART = 0.04;
const MAX_NOTICES = 6;

/** The flags of warnings and errors offer "Prove it". */
export const NoticeMarks = memo(function NoticeMarks({ end }: { readonly end: Micros }): ReactNode {
  const { history } = useRun().trace.getState().live.model;
  useTrace(({ live: { model } }) => model.history.notices.items.at(-1));
  useTrace(({ live: { model } }) => model.history.faults.items.length + model.history.commands.items.length);
  if (!useCanProve()) return null;
  const flags = placeFlags(flagsOf(history), end);
  const bad = history.notices.items.filter(({ severity }) => severity === 'warning' || severity === 'error');
  const taken = flags.filter(({ kind }) => kind !== 'notice').map(({ at }) => at);
  const places: Micros[] = [];
  const isNear = (a: Micros, b: Micros): boolean => Math.abs(a - b) < end * APART;
  for (const { at } of flags)
    if (bad.some((notice) => notice.at === at) && ![...taken, ...places].some((other) => isNear(other, at)))
      places.push(at);
  return places.map((at) => (
    <NoticeMark
      key={at}
      at={at}
      end={end}
      notices={bad.filter((notice) => isNear(notice.at, at)).slice(-MAX_NOTICES)}
    />
  ));
});

function NoticeMark({
  at,
  end,
  notices,
}: {
  readonly at: Micros;
  readonly end: Micros;
  readonly notices: readonly Notice[];
}): ReactNode {
  const run = useRun();
  const texts = notices.map(({ text }) => text).join(' ');
  return (
    <span className={css.flag}>
      <TimelineMark at={at} room={end * APART} end={end} label={`Notice at ${instant(at)}: ${texts}`} title={texts}>
        {notices.map((notice) => (
          <div key={`${notice.at} ${notice.text}`} role="group" aria-label={notice.text}>
            <button
              type="button"
              className={marks.time}
              title="Show this moment"
              onClick={() => run.playhead.lookAt(notice.at)}
            >
              {instant(notice.at)}
            </button>
            <span>{notice.text}</span>
            <button
              type="button"
              className={app.button}
              onClick={({ currentTarget }) => {
                currentTarget.closest<HTMLElement>('[popover]')?.hidePopover();
                openProof({ run, effect: effectOfNotice(notice), target: notice.subject });
              }}
            >
              Prove it
            </button>
          </div>
        ))}
      </TimelineMark>
    </span>
  );
}
