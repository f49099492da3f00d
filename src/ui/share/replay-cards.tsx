import { useState, type ReactNode } from 'react';
import app from '../widgets/app.module.css';
import css from '../widgets/keeping.module.css';
import { duration } from '../../observe/selectors/time-text.ts';
import { useRun, useRunState } from '../session/use-run.ts';
import { goTo } from './moments.ts';
import { closeInvitation, grant, useInvitation } from './open-shared.ts';

const MAIN = `${app.button} ${app.main}`;

/** Greets the receiver of a link. The title is the sender's text. */
export function InvitationCard(): ReactNode {
  const run = useRun();
  const invitation = useInvitation((state) => state.invitation);
  const hasFailed = useRunState((state) => state.failure !== undefined);
  const verdict = useRunState((state) => state.verdict);
  if (invitation?.run !== run || hasFailed) return null;
  const { recording, wish } = invitation;
  const { title, until, moment = until } = recording;
  return (
    <section className={css.card} aria-label="Shared run">
      <h2>{title || 'A shared run'}</h2>
      <p role="status">
        This run is {duration(until)} long. It was shared at {moment === until ? 'the end' : duration(moment)}.{' '}
        {wish !== undefined && 'Computing the run first.'} {verdict?.kind === 'same' && verdict.text}
      </p>
      <div className={css.buttons}>
        <button type="button" className={MAIN} disabled={wish === 'play'} onClick={() => grant(invitation, 'play')}>
          Play
        </button>
        <button
          type="button"
          className={app.button}
          disabled={wish === 'moment'}
          onClick={() => grant(invitation, 'moment')}
        >
          Go to the moment
        </button>
        <button type="button" className={app.button} aria-label="Close the card" onClick={closeInvitation}>
          Close
        </button>
      </div>
    </section>
  );
}

/** Stays until the user has read it. */
export function DifferenceCard(): ReactNode {
  const run = useRun();
  const verdict = useRunState((state) => state.verdict);
  const [isClosed, setClosed] = useState(false);
  if (isClosed || (verdict?.kind !== 'different' && verdict?.kind !== 'changed' && !verdict?.isOld)) return null;
  const { difference, text, isOld } = verdict;
  const go = (at: number): void => {
    closeInvitation();
    goTo(run, at);
  };
  return (
    <section
      className={css.card}
      role="alert"
      aria-label={isOld ? 'A run from an older release' : 'The replay differs'}
    >
      <p>
        {text.split('`').map((part, index) =>
          index % 2 === 0 ? (
            part
          ) : (
            <code translate="no" key={index}>
              {part}
            </code>
          ),
        )}
      </p>
      <div className={css.buttons}>
        {difference !== undefined && (
          <button type="button" className={app.button} onClick={() => go(difference.at)}>
            Go to {duration(difference.at)}
          </button>
        )}
        {isOld && (
          <button type="button" className={app.button} onClick={() => run.view.getState().set({ dialog: 'changes' })}>
            What has changed
          </button>
        )}
        <button type="button" className={app.button} aria-label="Close the message" onClick={() => setClosed(true)}>
          Close
        </button>
      </div>
    </section>
  );
}
