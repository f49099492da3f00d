// The parts that the light page and the page with the cluster share.
import { useState, type ReactNode } from 'react';
import { create } from 'zustand';
import { MAX_NAME_LENGTH } from '../../class/lab.ts';
import type { Poll } from '../../class/protocol.ts';
import { recall, remember } from '../base/remembered.ts';
import { PredictionInput } from '../lessons/prediction-input.tsx';
import css from './class.module.css';
import { answerText, Counts, QuestionText } from './counts.tsx';
import { troubleOf, useStudent, type StudentLink } from './student-link.ts';

export interface LinkProps {
  readonly link: StudentLink;
}

/** Give it the poll's number as its key. */
export function StudentPoll({ link, poll }: LinkProps & { readonly poll: Poll }): ReactNode {
  const answer = useStudent((student) => student.answer);
  const isOnline = useStudent((student) => student.link === 'in');
  const [isChanging, setChanging] = useState(false);
  if (poll.counts === undefined && (answer === undefined || isChanging))
    return (
      <fieldset className={css.answering} disabled={!isOnline}>
        <PredictionInput
          question={poll.question}
          submit="Answer"
          onGuess={(guess) => {
            link.send({ t: 'answer', poll: poll.number, answer: guess });
            setChanging(false);
          }}
        />
      </fieldset>
    );
  return (
    <>
      <QuestionText poll={poll} />
      <p role="status">
        {answer === undefined ? "You didn't answer." : 'Your answer: '}
        {answer !== undefined && <b>{answerText(poll, answer)}</b>}
      </p>
      {poll.counts === undefined ? (
        <div className={css.row}>
          <span className={css.quiet}>Your teacher will reveal the counts.</span>
          <button type="button" className={css.button} onClick={() => setChanging(true)}>
            Change
          </button>
        </div>
      ) : (
        <Counts poll={poll} />
      )}
    </>
  );
}

const NAME = 'class-name';

/** The teacher gets the name only with a raised hand, or when the student joins a lab. */
export const useName = create<string>()(() => recall(NAME) ?? '');

export function setName(name: string): void {
  useName.setState(name);
  remember(NAME, name);
}

export function Hand({ link }: LinkProps): ReactNode {
  const isUp = useStudent((student) => student.isHandUp);
  const isOnline = useStudent((student) => student.link === 'in');
  const name = useName();
  return (
    <form
      className={css.hand}
      onSubmit={(event) => {
        event.preventDefault();
        link.send({ t: 'hand', isUp: !isUp, name });
      }}
    >
      <input
        className={css.field}
        aria-label="Name (optional)"
        placeholder="Name (optional)"
        maxLength={MAX_NAME_LENGTH}
        value={name}
        onChange={({ target }) => setName(target.value)}
      />
      <button type="submit" className={isUp ? css.main : css.button} disabled={!isOnline}>
        {isUp ? 'Lower your hand' : 'Raise your hand'}
      </button>
    </form>
  );
}

/** Without the server, a link would end this page, and with it the way to the student's work. */
export function ServerLink({ href, children }: { readonly href: string; readonly children: ReactNode }): ReactNode {
  return useStudent((student) => student.link !== 'lost') && <a href={href}>{children}</a>;
}

/** Says what is wrong with the connection, or else shows its children. */
export function LinkStatus({ link, children }: LinkProps & { readonly children?: ReactNode }): ReactNode {
  const trouble = useStudent(troubleOf);
  const isReplaced = useStudent((student) => student.link === 'replaced');
  return (
    <>
      <p role="status" className={trouble === undefined ? undefined : css.trouble}>
        {trouble ?? children}
      </p>
      {isReplaced && (
        <button type="button" className={css.button} onClick={() => link.connect()}>
          Use this tab
        </button>
      )}
    </>
  );
}
