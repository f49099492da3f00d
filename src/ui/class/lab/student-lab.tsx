import { useState, type ReactNode } from 'react';
import { MAX_NAME_LENGTH, type LabReport } from '../../../class/lab.ts';
import { RECENT_COMMANDS } from '../../../class/triage.ts';
import { usePlayer } from '../../lessons/player.ts';
import { reportUnexpected } from '../../session/problems.ts';
import css from '../class.module.css';
import { Dialog } from '../../widgets/dialog.tsx';
import { setName, useName } from '../student-parts.tsx';
import styles from './lab.module.css';
import { STATUS_LABELS, stepLabel } from './labels.ts';
import { useParticipation, type Participant } from './participant.ts';

interface Props {
  readonly participant: Participant;
}

const timeText = (time: number): string => new Date(time).toLocaleTimeString([], { timeStyle: 'short' });

/** The lab's part of the student's bar. */
export function StudentLab({ participant }: Props): ReactNode {
  const { enrolment, report, showing, isUnsaved } = useParticipation();
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  if (enrolment === undefined)
    return (
      <>
        <b role="alert">Your teacher has started a lab.</b>
        <button type="button" className={css.main} onClick={() => setOpen(true)}>
          Join the lab
        </button>
        {isOpen && <JoinDialog participant={participant} close={close} />}
      </>
    );
  const copies = enrolment.copiedAt.map(timeText);
  return (
    <>
      {showing === 'other' && (
        <button type="button" className={css.main} onClick={() => void participant.open().catch(reportUnexpected)}>
          Back to the lab
        </button>
      )}
      {showing === 'earlier' && (
        <button type="button" className={css.main} onClick={() => usePlayer.getState().player?.restart()}>
          Restart it for the lab
        </button>
      )}
      <button type="button" className={css.button} onClick={() => setOpen(true)}>
        What is shared
      </button>
      <p role="status">{copies.length > 0 && `Your teacher copied your run at ${copies.at(-1)}.`}</p>
      {isUnsaved && <p className={css.trouble}>This browser can't save your lab work, so stay in the lesson.</p>}
      {isOpen && (
        <Dialog title="What is shared" className={`${css.ask} ${styles.wide}`} close={close}>
          <form method="dialog">
            <SharingTerms />
            {report !== undefined && <SentReport report={report} />}
            <p>{copies.length > 0 ? `Your run was copied at ${copies.join(', ')}.` : "Your run hasn't been copied."}</p>
            <div className={css.buttons}>
              <button className={css.button}>Close</button>
            </div>
          </form>
        </Dialog>
      )}
    </>
  );
}

function JoinDialog({ participant, close }: Props & { readonly close: () => void }): ReactNode {
  const name = useName();
  // An assignment asks for the name itself.
  const asksName = participant.lab.kind !== 'assignment';
  const join = (): void => {
    close();
    participant.enrol(asksName ? name : '');
    participant.open().catch(reportUnexpected);
  };
  return (
    <Dialog title={`Lab: ${participant.lab.title}`} className={css.ask} close={close}>
      <form method="dialog" onSubmit={join}>
        <SharingTerms />
        {asksName && (
          <label>
            Your name or seat
            <input
              className={css.field}
              required
              maxLength={MAX_NAME_LENGTH}
              value={name}
              onChange={({ target }) => setName(target.value)}
            />
          </label>
        )}
        <div className={css.buttons}>
          <button type="button" className={css.button} onClick={close}>
            Not now
          </button>
          <button className={css.main}>Start the lab</button>
        </div>
      </form>
    </Dialog>
  );
}

function SharingTerms(): ReactNode {
  return (
    <>
      <p>
        Your teacher sees your name, whether you're in the lab, your step and time on it, your unmet goal, your last
        error, and how much help you've used. They can download this list. Your predictions are counted without your
        name.
      </p>
      <p>
        They can also copy your lab run, with its commands, files, unsaved edits and answers, and show it without your
        name. You'll see when they copy it.
      </p>
      <p className={css.quiet}>
        Your other runs, files and lessons stay private. The connection isn't encrypted, so don't type real passwords.
      </p>
    </>
  );
}

function SentReport({ report: { name, activity, progress } }: { readonly report: LabReport }): ReactNode {
  const { predictions = {} } = useParticipation();
  const fields = {
    Name: name,
    Status: STATUS_LABELS[activity],
    ...(progress && {
      Step: `${stepLabel(progress)}: ${progress.title}`,
      'Unmet goal': progress.goal,
      'Failed command': progress.command,
      Error: progress.error,
      Failures: `${progress.failures} in your last ${RECENT_COMMANDS} commands`,
      Hints: progress.hints,
      'Show me': progress.solutions,
    }),
    Predictions: Object.values(predictions)
      .map(({ guess }) => guess)
      .join(' · '),
  };
  return (
    <table className={styles.sent}>
      <caption>Last sent to your teacher</caption>
      <tbody>
        {Object.entries(fields).map(([label, value]) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            <td translate="no">{value}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
