import { useMemo, type ReactNode } from 'react';
import { encode } from 'uqr';
import { MAX_QUESTION_LENGTH, type ClassQuestion, type Invitation } from '../../class/protocol.ts';
import { createKeptForm } from '../widgets/kept-form.ts';
import css from './class.module.css';
import { MAX_ROWS } from './count-rows.ts';
import { Dialog } from '../widgets/dialog.tsx';
import { useTeacher } from './teacher-link.ts';

/** For the projector. */
export function InvitationDialog({
  invitation,
  close,
}: {
  readonly invitation: Invitation;
  readonly close: () => void;
}): ReactNode {
  const here = useTeacher(({ roster }) => roster?.here ?? 0);
  return (
    <Dialog title="Join the class" className={css.invitation} close={close}>
      <dl>
        <dt>Scan the QR code, or open</dt>
        <dd translate="no">{invitation.address}</dd>
        <dt>and type the code</dt>
        <dd className={css.code} translate="no">
          {invitation.code}
        </dd>
      </dl>
      <QrCode text={invitation.link} />
      <form method="dialog" className={css.row}>
        <p className={css.quiet}>
          Students receive everything the teacher types. Others on this network can read and alter class traffic.
        </p>
        <b role="status">{here} here</b>
        <button type="submit" className={css.button}>
          Close
        </button>
      </form>
    </Dialog>
  );
}

/** Cameras need dark squares on a light ground, in both themes. */
function QrCode({ text }: { readonly text: string }): ReactNode {
  const { size, data } = useMemo(() => encode(text, { ecc: 'M', border: 4 }), [text]);
  const squares = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
  return (
    <svg viewBox={`0 0 ${size} ${size}`} role="img" aria-label="QR code of the class" shapeRendering="crispEdges">
      <rect width={size} height={size} fill="white" />
      <path d={squares.join('')} fill="black" />
    </svg>
  );
}

const KINDS = [
  ['choice', 'A choice'],
  ['number', 'A number'],
  ['when', 'A duration'],
] as const;

const useQuestion = createKeptForm<Pick<ClassQuestion, 'text' | 'kind'> & { readonly lines: string }>('question');

export function AskDialog({
  ask,
  close,
}: {
  readonly ask: (question: ClassQuestion) => void;
  readonly close: () => void;
}): ReactNode {
  const { text = '', kind = 'choice', lines = 'Yes\nNo' } = useQuestion();
  const labels = [...new Set(lines.split('\n').map((line) => line.trim()))].filter((line) => line !== '');
  const options = kind === 'choice' ? labels.map((label, index) => ({ id: String(index), label })) : [];
  const isValid = kind !== 'choice' || (options.length >= 2 && options.length <= MAX_ROWS);
  const submit = (): void => {
    ask({ id: 'own', kind, text, options, many: false, ordered: false });
    useQuestion.setState({}, true);
  };
  return (
    <Dialog title="Ask the class" className={css.ask} close={close}>
      <form method="dialog" onSubmit={submit}>
        <label>
          Question
          <input
            className={css.field}
            required
            maxLength={MAX_QUESTION_LENGTH}
            value={text}
            onChange={({ target }) => useQuestion.setState({ text: target.value })}
          />
        </label>
        <div className={css.row} role="radiogroup" aria-label="kind of answer">
          {KINDS.map(([value, word]) => (
            <label key={value} className={css.check}>
              <input
                type="radio"
                name="kind"
                checked={kind === value}
                onChange={() => useQuestion.setState({ kind: value })}
              />
              {word}
            </label>
          ))}
        </div>
        {kind === 'choice' && (
          <label>
            Answers, one per line (2 to {MAX_ROWS})
            <textarea
              className={css.field}
              rows={4}
              maxLength={MAX_QUESTION_LENGTH}
              value={lines}
              onChange={({ target }) => useQuestion.setState({ lines: target.value })}
            />
          </label>
        )}
        <div className={css.buttons}>
          <button type="button" className={css.button} onClick={close}>
            Cancel
          </button>
          <button type="submit" className={css.main} disabled={!isValid}>
            Ask
          </button>
        </div>
      </form>
    </Dialog>
  );
}
