import { useEffect, useState, type ComponentProps, type ReactNode } from 'react';
import { assignmentId, ID_LABELS, MAX_NAME, type Assignment } from '../../course/homework/assignment.ts';
import { plainLine } from '../../course/homework/fields.ts';
import { handInText, MAX_HAND_IN } from '../../course/homework/hand-in.ts';
import { isHandIn } from '../../course/homework/gradebook.ts';
import type { Scoring } from '../../course/homework/scoring.ts';
import { FileButton } from '../lessons/file-button.tsx';
import { usePlayer } from '../lessons/player.ts';
import { DELETION, usePersistence } from '../saved-work/persistence.tsx';
import { counted } from '../../observe/selectors/words.ts';
import { usePage, useRun } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import { dataOf } from '../../lib/carried-contents.ts';
import css from './homework.module.css';
import { openAssignment, openItem } from './open-assignment.ts';
import { PlatformStatus, usePlatformOf } from './platform-status.tsx';
import {
  addWork,
  dated,
  deleteHomework,
  isSolved,
  keyOf,
  newHandIn,
  parseOwnHandIn,
  readHomework,
  useHomework,
  withoutOutdated,
  type HandIn,
  type Work,
} from './student-work.ts';
import { headerOf, minutesOf, slugOf } from './titles.ts';

const MAIN = `${app.button} ${app.main}`;

const show = (handIn: HandIn | undefined): void =>
  useHomework.setState({ offered: undefined, shown: handIn && keyOf(handIn) });

/** The student's view: an assignment that asks for a name, one homework, or the list of all. */
export function HomeworkDialog(): ReactNode {
  const { offered, shown, all, problem } = useHomework();
  useEffect(() => void readHomework(), []);
  const handIn = all.get(shown ?? '');
  return (
    <Modal title={(offered ?? handIn?.assignment)?.title ?? 'My homework'}>
      {problem !== undefined && (
        <p className={app.problem} role="alert">
          {problem}
        </p>
      )}
      {offered ? <Offer assignment={offered} /> : handIn ? <Lessons handIn={handIn} /> : <All />}
    </Modal>
  );
}

function Close(): ReactNode {
  const run = useRun();
  return (
    <button type="button" className={app.button} onClick={() => closeDialog(run)}>
      Close
    </button>
  );
}

function Stored({ handIns }: { readonly handIns: readonly HandIn[] }): ReactNode {
  return (
    <ul className={css.list} aria-label="homework in this browser">
      {handIns.map((one) => (
        <li key={keyOf(one)}>
          <span translate="no">
            <b>{one.name}</b> {one.studentId} <small>{one.assignment.title}</small>
          </span>
          <small>
            {one.works.filter(isSolved).length} of {one.works.length} solved
          </small>
          <button type="button" className={app.button} onClick={() => show(one)}>
            Continue
          </button>
        </li>
      ))}
    </ul>
  );
}

function introductionOf({ items, exam }: Assignment): string {
  if (exam)
    return `This exam has ${counted(items.length, 'task')} and lasts ${counted(exam.minutes, 'minute')}. Opening it doesn't start the clock. If you have already begun, enter the same details to continue.`;
  const titles = items.map((item) => headerOf(item).title).join('; ');
  return `This homework has ${counted(items.length, 'lesson')} and takes about ${minutesOf(items)} minutes: ${titles}.`;
}

interface TextFieldProps extends ComponentProps<'input'> {
  readonly label: string;
  readonly onText: (text: string) => void;
}

function TextField({ label, onText, ...input }: TextFieldProps): ReactNode {
  return (
    <label>
      {label}
      <input {...input} maxLength={MAX_NAME} onChange={({ target }) => onText(plainLine(target.value))} />
    </label>
  );
}

function Offer({ assignment }: { readonly assignment: Assignment }): ReactNode {
  const all = useHomework((state) => state.all);
  const page = usePage();
  const run = useRun();
  const { studentName } = usePlatformOf({ assignment });
  const [typedName, setName] = useState('');
  const name = studentName ?? typedName;
  const [studentId, setId] = useState<string>();
  const { exam, askFor } = assignment;
  const begun = [...all.values()].filter((one) => assignmentId(one.assignment) === assignmentId(assignment));
  const start = async (): Promise<void> => {
    if (exam) return (await import('../exam/open-exam.ts')).openAssignedExam(page, { assignment, name, studentId });
    const handIn = newHandIn(assignment, name, studentId);
    void addWork(handIn);
    show(handIn);
  };
  return (
    <form
      className={css.homework}
      onSubmit={(event) => {
        event.preventDefault();
        start().catch((error: unknown) => complain(run, error));
      }}
    >
      <p>{introductionOf(assignment)}</p>
      <Stored handIns={begun} />
      <TextField
        label="Your name"
        autoComplete="name"
        defaultValue={studentName}
        readOnly={Boolean(studentName)}
        onText={setName}
      />
      {askFor && (
        <TextField label={`Your ${ID_LABELS[askFor]}`} type={askFor === 'email' ? 'email' : 'text'} onText={setId} />
      )}
      <p hidden={Boolean(studentName)}>
        Use the name your teacher knows you by. It determines your variant of each {exam ? 'task' : 'lesson'}, so you
        can't change it later.
      </p>
      <div className={app.row}>
        <Close />
        <button type="submit" className={MAIN} disabled={name === '' || (askFor && !studentId)}>
          {exam ? 'Open the exam' : 'Start the homework'}
        </button>
      </div>
    </form>
  );
}

function stateOf(work: Work | null | undefined): string {
  if (!work) return '';
  if (!isSolved(work))
    return `${work.place?.stepsDone ?? 0} of ${counted(work.place?.steps ?? 0, work.place?.unit === 'goal' ? 'goal' : 'step')}`;
  if (work.shown.length > 0) return 'Shown';
  return Object.keys(work.hints).length > 0 ? 'Solved with hints' : 'Solved alone';
}

function costsOf({ hintPercent, showMePercent }: Scoring): string {
  const hints = hintPercent === 0 ? 'Hints are free' : `Each hint costs ${hintPercent}% of the lesson's points`;
  const showMe = showMePercent === 0 ? 'is free' : `costs ${showMePercent}% of the lesson's points for each step`;
  return `${hints}. Show me ${showMe}.`;
}

function Lessons({ handIn }: { readonly handIn: HandIn }): ReactNode {
  const page = usePage();
  const run = useRun();
  // A course platform keeps its own copy of the work, and would restore it after a deletion.
  const isReported = usePlatformOf(handIn).score !== undefined;
  const isAtRisk = usePersistence((state) => state.isAtRisk) && !isReported;
  const [saved, setSaved] = useState<string>();
  const { name, assignment, works } = handIn;
  const open = (index: number): void => {
    // The open lesson first saves its last seconds.
    usePlayer.getState().player?.keepPlace();
    const newest = useHomework.getState().all.get(keyOf(handIn)) ?? handIn;
    openItem(page, newest, index).catch((error: unknown) => complain(run, error));
  };
  const save = (): void => {
    usePlayer.getState().player?.keepPlace();
    const file = `${slugOf(assignment.title)}-${slugOf(name)}.hand-in.json`;
    download(file, handInText(dated(useHomework.getState().all.get(keyOf(handIn)) ?? handIn)), 'application/json');
    // The student may close the tab after this confirmation. IndexedDB finishes the pending save before it starts a read.
    void readHomework().then(() => setSaved(file));
  };
  return (
    <div className={css.homework}>
      <p>
        Homework for <b translate="no">{name}</b>. This browser saves your work, so you can continue another day.{' '}
        {isAtRisk && `It may also delete saved data. ${DELETION} You can restore your work from a submission file.`}
      </p>
      <PlatformStatus subject={handIn} />
      <ol className={css.list} aria-label="homework lessons">
        {assignment.items.map((item, i) => (
          <li key={i} data-solved={isSolved(works[i]) || undefined}>
            <span>
              <b>{headerOf(item).title}</b>{' '}
              {assignment.scoring && <small>{counted(assignment.scoring.points[i] ?? 0, 'point')}</small>}
            </span>
            <small>{stateOf(works[i]) || `${headerOf(item).minutes} min`}</small>
            <button type="button" className={app.button} onClick={() => open(i)}>
              {isSolved(works[i]) ? 'Open' : works[i] ? 'Continue' : 'Start'}
            </button>
          </li>
        ))}
      </ol>
      {assignment.scoring && <p>{costsOf(assignment.scoring)}</p>}
      <p role="status">
        {saved === undefined
          ? `${isReported ? 'Your teacher may also ask for a submission file. It contains' : '“Hand in” saves a file with'} your name${assignment.askFor ? ` and ${ID_LABELS[assignment.askFor]}` : ''}, your answers, your use of hints and Show me, and everything you typed.`
          : `Give the file ${saved} to your teacher. Kubarium doesn't send it for you.`}
      </p>
      <div className={`${app.row} ${css.tools}`}>
        {!isReported && <Delete handIn={handIn} />}
        <button type="button" className={app.button} onClick={() => show(undefined)}>
          All homework
        </button>
        <Close />
        <button type="button" className={isReported ? app.button : MAIN} onClick={save}>
          {isReported ? 'Download submission' : 'Hand in'}
        </button>
      </div>
    </div>
  );
}

/** The next student of a shared computer must not find it. */
function Delete({ handIn }: { readonly handIn: HandIn }): ReactNode {
  const run = useRun();
  const [isAsked, setIsAsked] = useState(false);
  const remove = (): void => {
    const { player } = usePlayer.getState();
    if (player?.opening.homework !== undefined) player.close();
    deleteHomework(keyOf(handIn)).catch((error: unknown) => complain(run, error));
  };
  return (
    <button type="button" className={`${app.button} ${css.first}`} onClick={isAsked ? remove : () => setIsAsked(true)}>
      {isAsked ? 'Really delete this work' : 'Delete'}
    </button>
  );
}

function All(): ReactNode {
  const page = usePage();
  const run = useRun();
  const all = useHomework((state) => state.all);
  const take = async (text: string): Promise<void> => {
    if (!isHandIn(text)) return openAssignment(page, dataOf(text));
    const handIn = parseOwnHandIn(text);
    if (handIn.assignment.exam) throw new Error("A submitted exam can't be continued. Open it under Grade homework.");
    await addWork(withoutOutdated(handIn, all.get(keyOf(handIn))));
    show(handIn);
  };
  return (
    <div className={css.homework}>
      <p>
        Open your teacher's link or assignment file to start. To continue work from another computer, open your
        submission file here.
      </p>
      <Stored handIns={[...all.values()]} />
      <div className={`${app.row} ${css.tools}`}>
        <FileButton
          label="Open a file"
          accept=".json,.html"
          maxBytes={MAX_HAND_IN}
          take={(text) => void take(text).catch((error: unknown) => complain(run, error))}
        />
        <Close />
      </div>
    </div>
  );
}
