import { useMemo, useState, type ReactNode } from 'react';
import { SECOND, type Micros } from '../../sim/env.ts';
import { useFrame } from '../widgets/panes/frame-store.ts';
import { freshAt, headlineOf, headlineOfTarget } from '../../explain/headline/index.ts';
import { becauseOf } from '../../explain/headline/because.ts';
import { visitsText } from '../../explain/headline/visits.ts';
import { restOf, sentences, type Headline, type Moment } from '../../explain/headline/headline.ts';
import { NO_CLUSTER } from '../../explain/headline/local-cluster.ts';
import { leavesRoomForOutcome, useOutcome } from './use-outcome.ts';
import { BootProgress, Invitation, PathButtons, useShowsInvitation } from './invitation.tsx';
import { useSpoken } from './use-spoken.ts';
import { useHasTriedOpening } from '../examples/opening.ts';
import { HealAllButton, ProveButton, SkipButton, WhyButton } from './buttons.tsx';
import { FittedText } from './fitted-text.tsx';
import { RestoringBar } from './restoring-bar.tsx';
import { useAftermathHeadline } from '../aftermath/use-aftermath.ts';
import { useMystery } from '../mystery/current.ts';
import { useAsksInStatusLine } from '../mystery/place.ts';
import { ActiveFaults } from '../palette/active-faults.tsx';
import { Boundary, late } from '../widgets/boundary.tsx';
import { veiled } from './veiled.ts';
import { ProofLayer } from '../proof/proof-layer.tsx';
import { standInCommand } from '../selectors/command-lines.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useRun, useRunState, useTrace, useView } from '../session/use-run.ts';
import { stepOf, useSlowNow } from '../session/use-world.ts';
import { stopFollowing } from '../follow/open.ts';
import { useGuide, useVeil } from '../stores/guide.ts';
import { targetId } from '../stores/view-store.ts';
import type { Outcome } from '../../explain/faults/outcome.ts';
import css from './headline-bar.module.css';

const MysteryPanel = late(async () => (await import('../mystery/panel.tsx')).MysteryPanel);

/** For screen readers, which know the status line's pane as "story". */
const NEXT_STEP = 'The button for your next step is in the story pane, which F6 reaches.';

interface Props {
  /** It takes the bar while it renders something. */
  readonly children?: ReactNode;
  /** The page has a toolbar with faults, so the opening can invite the user to try one. */
  readonly canInvite?: boolean;
  /** They stand behind its own buttons. */
  readonly tools?: ReactNode;
}

/** The status line under the map. Its height and its buttons stay the same, whatever it says. */
export function HeadlineBar(props: Props): ReactNode {
  return useRunState((state) => state.isRestoring) ? <RestoringBar /> : <StatusLine {...props} />;
}

function StatusLine({ children, canInvite = false, tools }: Props): ReactNode {
  const { headline, moment, read } = useHeadline();
  const hidesFaults = useVeil() === 'exercise';
  const outcome = useOutcome(moment, useHasTriedOpening() && canInvite && !hidesFaults);
  const shown = leavesRoomForOutcome(headline, moment) ? outcome : undefined;
  const isFinal = outcome !== undefined && !outcome.awaitsEviction && !outcome.isOngoing;
  // Until there is nothing more to wait for, the answer only leads the status line. Then it replaces it.
  const answer = isFinal && headline.next === undefined ? shown : undefined;
  const showsInvitation = useShowsInvitation(headline) && canInvite;
  const isTouring = useView((view) => view.isTouring === true);
  const isFollowing = useView((view) => view.follow !== undefined);
  const isReplaced = isTouring || isFollowing;
  const rest = sentences(restOf(headline, moment.now), becauseOf(headline));
  const text = sentences(headline.says, rest);
  return (
    <>
      <section className={css.bar} data-story={headline.topic} aria-label="story">
        <div className={css.slot}>{children}</div>
        <div className={css.aside}>{isFollowing && <ActiveFaults />}</div>
        <div
          className={`${css.headline} ${headline.bad && !showsInvitation && !answer ? css.bad : ''}`}
          data-outcome={shown && (answer ? 'answer' : 'interim')}
        >
          <MysteryQuestion />
          {showsInvitation ? (
            <Invitation />
          ) : (
            <FittedText data-says>
              <strong>{shown?.answer ?? headline.says}</strong>{' '}
              {answer?.explanation ?? (shown ? afterAnswer(headline, moment) : rest)}{' '}
              {headline.topic === 'boot' && <BootProgress />}
            </FittedText>
          )}
          {!isReplaced && <ActiveFaults />}
          {!showsInvitation && headline.image !== undefined && <StandInButton image={headline.image} />}
          {answer && (
            <div className={`${css.buttons} ${css.path}`} data-buttons>
              <PathButtons isAnswered />
            </div>
          )}
          <div className={`${css.buttons} ${showsInvitation ? '' : css.usual}`} data-buttons>
            {showsInvitation ? (
              <PathButtons isAnswered={false} />
            ) : (
              <>
                <SkipButton headline={headline} readHeadline={() => read(moment.fresh).headline} />
                <ProveButton headline={answer ? { ...headline, bad: false } : headline} />
                <WhyButton headline={headline} />
                <HealAllButton />
              </>
            )}
            {tools}
          </div>
        </div>
        {isFollowing && <PresentProblem />}
      </section>
      <ProofLayer />
      <Announcer
        id={`${headline.topic} ${headline.subject?.kind === 'request' ? '' : headline.subject && targetId(headline.subject)}`}
        text={showsInvitation || isTouring || answer ? '' : text}
      />
      <OutcomeAnnouncer outcome={isFinal ? outcome : undefined} faults={moment.history.faults.items.length} />
    </>
  );
}

/** The opening's answer has already counted the requests. */
function afterAnswer(headline: Headline, moment: Moment): string {
  const more = headline.more === visitsText(moment) ? undefined : headline.more;
  return sentences(headline.says, restOf({ ...headline, more }, moment.now));
}

function MysteryQuestion(): ReactNode {
  const mystery = useMystery();
  if (!useAsksInStatusLine() || mystery === undefined) return null;
  return (
    <div className={css.mystery}>
      <Boundary part="The mystery">
        <MysteryPanel key={mystery.at} fault={mystery} />
      </Boundary>
    </div>
  );
}

function StandInButton({ image }: { readonly image: string }): ReactNode {
  const run = useRun();
  return (
    <div className={css.buttons}>
      <button type="button" onClick={() => runInTerminal(run, [standInCommand(image)])}>
        Use a stand-in
      </button>
    </div>
  );
}

/** A journey shows a moment of the past in the status line's place, while the cluster goes on and may break. */
function PresentProblem(): ReactNode {
  const run = useRun();
  const now = useSlowNow();
  const veil = useVeil();
  const { model, status } = run.trace.getState().live;
  const epoch = run.options.recording?.epoch ?? run.options.epoch;
  const moment = {
    world: model.world,
    history: model.history,
    now,
    epoch,
    fresh: freshAt(status.running ? status.speed : 1),
    hidesDiagnosis: veil === 'exercise',
  };
  const { bad, says } = veiled(headlineOf(moment), moment, veil);
  if (!bad) return null;
  return (
    <div className={`${css.headline} ${css.bad} ${css.meanwhile}`} role="status">
      <p>
        Meanwhile: <strong>{says}</strong>
      </p>
      <div className={css.buttons}>
        <button type="button" onClick={() => stopFollowing(run)}>
          Show the present
        </button>
      </div>
    </div>
  );
}

/** Ticks between two looks at a running cluster. There are about ten ticks per second. */
const TICKS = 3;

interface Reading {
  readonly headline: Headline;
  readonly moment: Moment;
}

/** `read` gives the current headline without waiting for the next render. A skip passes `fresh`, so that its speed doesn't revive old news. */
function useHeadline(): Reading & { readonly read: (fresh?: Micros) => Reading } {
  const run = useRun();
  const { trace, options } = run;
  const withAftermath = useAftermathHeadline();
  const tick = useTrace(({ ticks, status }) =>
    stepOf(status, SECOND / 2, status.running ? Math.floor(ticks.any / TICKS) : `${ticks.any} ${status.now}`),
  );
  const selected = useView((view) => view.selected);
  const hasLesson = useGuide((guide) => guide.isOpen);
  const explained = useFrame().inspector.open || hasLesson ? undefined : selected;
  const veil = useVeil();
  const epoch = options.recording?.epoch ?? options.epoch;
  const hasCluster = useRunState((state) => state.hasCluster);
  return useMemo(() => {
    void tick;
    const read = (fresh?: Micros): Reading => {
      const { model, status } = trace.getState();
      const { world, history } = model;
      const moment = {
        world,
        history,
        now: status.now,
        epoch,
        fresh: fresh ?? freshAt(status.running ? status.speed : 1),
        hidesDiagnosis: veil === 'exercise',
      };
      // Before its first record, the trace can't tell an empty start from a cluster that is booting.
      if (!hasCluster && world.machines.size === 0) return { headline: NO_CLUSTER, moment };
      const selection = explained && headlineOfTarget(moment, explained);
      const headline = selection ?? withAftermath?.(run, moment) ?? headlineOf(moment);
      return { headline: veiled(headline, moment, veil), moment };
    };
    return { ...read(), read };
  }, [run, trace, tick, epoch, explained, veil, hasCluster, withAftermath]);
}

function Announcer({ id, text }: { readonly id: string; readonly text: string }): ReactNode {
  const spoken = useSpoken(id, text);
  return (
    <div className="visually-hidden" aria-live="polite" aria-atomic="true" data-story-spoken>
      {spoken}
    </div>
  );
}

/** Speaks the opening's answer once for each fault, when it is final. */
function OutcomeAnnouncer({ outcome, faults }: { outcome: Outcome | undefined; faults: number }): ReactNode {
  const [told, setTold] = useState({ faults: 0, text: '' });
  if (outcome !== undefined && faults !== told.faults)
    setTold({ faults, text: sentences(outcome.answer, outcome.explanation, NEXT_STEP) });
  return (
    <div className="visually-hidden" aria-live="polite" aria-atomic="true" data-outcome-spoken>
      {told.text}
    </div>
  );
}
