// What a student sees of the course platform that launched a SCORM package. ui/scorm fills this store.
import { useState, type ReactNode } from 'react';
import { create } from 'zustand';
import { assignmentId, normalName, type Assignment } from '../../course/homework/assignment.ts';
import app from '../widgets/app.module.css';
import cards from '../widgets/keeping.module.css';
import css from './homework.module.css';

interface PlatformState {
  readonly assignmentId?: string;
  readonly studentName?: string;
  /** The student's best score, in percent. */
  readonly score?: number;
  readonly warning?: string;
  readonly sendAgain?: () => void;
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

export function PlatformStatus({ subject }: { readonly subject: Subject }): ReactNode {
  const { score, warning, sendAgain } = usePlatformOf(subject);
  const [sentAt, setSentAt] = useState<string>();
  const send = (): void => {
    sendAgain?.();
    setSentAt(new Date().toLocaleTimeString('en'));
  };
  return (
    <>
      {score !== undefined && (
        <div className={css.platform}>
          <p role="status">
            <b>Your best score is {score}%.</b> Your browser reports it to the course. If your teacher wants a grade
            that a replay verifies, also give them your submission file. {sentAt && `Last tried at ${sentAt}.`}
          </p>
          <button type="button" className={app.button} onClick={send}>
            Send again
          </button>
        </div>
      )}
      {warning && (
        <p className={app.problem} role="alert">
          {warning}
        </p>
      )}
    </>
  );
}

const useDismissed = create<string>()(() => '');
usePlatform.subscribe(({ warning }, before) => warning !== before.warning && useDismissed.setState('', true));

/** Reaches students who are in the middle of a lesson. */
export function PlatformCard(): ReactNode {
  const warning = usePlatform((state) => state.warning);
  if (useDismissed() === warning || !warning) return null;
  return (
    <section className={cards.card} role="alert">
      <p>{warning}</p>
      <div className={cards.buttons}>
        <button type="button" className={app.button} onClick={() => useDismissed.setState(warning, true)}>
          Close
        </button>
      </div>
    </section>
  );
}
