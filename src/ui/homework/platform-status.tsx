// What a student sees of the course platform that launched a SCORM package. ui/scorm fills this store.
import { useState, type ReactNode } from 'react';
import { create } from 'zustand';
import { assignmentId, normalName, type Assignment } from '../../course/homework/assignment.ts';
import { useView } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import cards from '../widgets/keeping.module.css';
import css from './homework.module.css';

/**
 * - empty: there are no points to hand in.
 * - due: there are points, but the student hasn't handed in.
 * - outdated: they have earned more since they handed in.
 * - unsent: they have handed in, but sending it failed.
 * - sent: the platform's API accepted the hand-in, which doesn't prove that its server did.
 * - stale: the student was away, so this page sends nothing more.
 * - ended: the session is over, so nothing more can be sent.
 */
export type Stage = 'empty' | 'due' | 'outdated' | 'unsent' | 'sent' | 'stale' | 'ended';

interface PlatformState {
  readonly assignmentId?: string;
  readonly studentName?: string;
  /** An exam is handed in automatically once it has been scored. */
  readonly isExam?: boolean;
  /** In percent. */
  readonly score?: number;
  /** The score that the student last handed in. */
  readonly handedIn?: number | undefined;
  readonly stage?: Stage;
  readonly warning?: string;
  readonly handIn?: () => void;
  readonly sendAgain?: () => void;
  readonly endSession?: () => void;
}

export const usePlatform = create<PlatformState>()(() => ({}));

interface Subject {
  readonly assignment: Assignment;
  readonly name?: string;
}

/** Empty for another assignment or another person's submission, because the page doesn't report those. */
export function usePlatformOf({ assignment, name }: Subject): PlatformState {
  const state = usePlatform();
  const isOwn = name === undefined || normalName(name) === normalName(state.studentName ?? '');
  return isOwn && state.assignmentId === assignmentId(assignment) ? state : {};
}

const needsHandIn = ({ stage, isExam }: PlatformState): boolean => !isExam && (stage === 'due' || stage === 'outdated');

function textsOf({ stage = 'empty', score, handedIn }: PlatformState): { headline: string; advice: string } {
  switch (stage) {
    case 'empty':
      return {
        headline: 'You have no points in this attempt yet.',
        advice: "Solve a lesson, and then you can hand in here, even if you don't finish the rest.",
      };
    case 'due':
      return {
        headline: `You have ${score}%, but haven't handed in yet.`,
        advice:
          "Some courses give no grade until you do. Solving every lesson hands in automatically. If you won't finish, hand in as your last step, because the course may not accept later points.",
      };
    case 'outdated':
      return {
        headline: `You now have ${score}%, but handed in ${handedIn}%.`,
        advice: 'Hand in again, and then check that your grade in the course has changed.',
      };
    case 'unsent':
      return { headline: `Your ${score}% may not have reached the course.`, advice: '' };
    case 'sent':
      return {
        headline: `You handed in ${score}%.`,
        advice:
          "Choose End session before you leave, because some courses only record the grade then. Kubarium can't see your grade, so check it in the course.",
      };
    case 'stale':
      return { headline: `You have ${score}% in this browser.`, advice: '' };
    case 'ended':
      return {
        headline: 'This session has ended.',
        advice: 'Check your grade in the course. To send more work, reopen the activity in this browser.',
      };
  }
}

export function PlatformStatus({ subject }: { readonly subject: Subject }): ReactNode {
  const state = usePlatformOf(subject);
  const [triedAt, setTriedAt] = useState<string>();
  const { score, stage, warning, handIn, sendAgain, endSession } = state;
  const isDue = needsHandIn(state);
  const hasHandedIn = stage === 'sent' || stage === 'unsent';
  const send = (): void => {
    (isDue ? handIn : sendAgain)?.();
    setTriedAt(isDue ? undefined : new Date().toLocaleTimeString('en'));
  };
  const isBeingScored = state.isExam && !hasHandedIn && stage !== 'ended';
  const { headline, advice } = textsOf(state);
  return (
    <>
      {score !== undefined && !isBeingScored && (
        // It takes a dialog's first focus, so that a stray Enter doesn't hand in.
        <section className={css.platform} aria-label="Your score" data-due={isDue || undefined} tabIndex={-1}>
          <p role="status">
            <b>{headline}</b> {advice} {hasHandedIn && triedAt && `Last tried at ${triedAt}.`}
          </p>
          {(isDue || hasHandedIn) && (
            <button type="button" className={`${app.button} ${isDue ? app.main : ''}`} onClick={send}>
              {isDue ? `Hand in ${score}%` : 'Send again'}
            </button>
          )}
          {stage === 'sent' && (
            <button type="button" className={app.button} onClick={endSession}>
              End session
            </button>
          )}
        </section>
      )}
      {warning && (
        <p className={app.problem} role="alert">
          {warning}
        </p>
      )}
    </>
  );
}

const useDismissed = create<readonly string[]>()(() => []);
usePlatform.subscribe(({ warning, score }, before) => {
  if (warning !== before.warning || score !== before.score) useDismissed.setState([], true);
});

interface CardProps {
  readonly text: string | undefined;
  readonly role: 'alert' | 'status';
  readonly children?: ReactNode;
}

function Card({ text, role, children }: CardProps): ReactNode {
  const dismissed = useDismissed();
  if (!text || dismissed.includes(text)) return null;
  return (
    <section className={cards.card} role={role}>
      <p>{text}</p>
      <div className={cards.buttons}>
        {children}
        <button type="button" className={app.button} onClick={() => useDismissed.setState([...dismissed, text], true)}>
          Close
        </button>
      </div>
    </section>
  );
}

/** Reaches students who are in the middle of a lesson or an exam. */
export function PlatformCard(): ReactNode {
  return <Card role="alert" text={usePlatform((state) => state.warning)} />;
}

/** Reminds students outside the homework dialog of points that the course may not count yet. */
export function HandInCard(): ReactNode {
  const state = usePlatform();
  const set = useView((view) => view.set);
  const { headline, advice } = textsOf(state);
  if (state.stage === 'ended') return <Card role="status" text={`${headline} ${advice}`} />;
  if (!needsHandIn(state)) return null;
  return (
    <Card role="status" text={headline}>
      <button type="button" className={app.button} onClick={() => set({ dialog: 'homework' })}>
        Hand in…
      </button>
    </Card>
  );
}
