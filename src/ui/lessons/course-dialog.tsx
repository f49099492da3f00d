import { useEffect, useRef, useState, type ReactNode } from 'react';
import { EXAM_MINUTES, EXAM_NAMES, type ExamName } from '../../course/exam/curricula.ts';
import type { ViewState } from '../stores/view-store.ts';
import app from '../widgets/app.module.css';
import { Icon } from '../base/icons.tsx';
import { download } from '../base/save-file.ts';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import { DELETION, usePersistence } from '../saved-work/persistence.tsx';
import { takeProgress } from '../files/user-files.ts';
import { usePage, useRun } from '../session/use-run.ts';
import type { Source } from './address.ts';
import { COURSE, presentName, type Entry } from './catalogue.ts';
import css from './dialogs.module.css';
import { readDraft } from './draft.ts';
import { FileButton } from './file-button.tsx';
import type * as Opener from './open-lesson.ts';
import { TOUR } from '../examples/tour-command.ts';
import { TOUR_ID, TOUR_MINUTES, TOUR_TITLE, useBookmark, useIsReturning } from '../saved-work/bookmark.ts';
import { nextStep } from './next-step.ts';
import { NextStepButton } from './next-step-button.tsx';
import { matchesSearch, searchCourse } from './search.ts';
import { progressText, useProgress } from '../saved-work/progress.ts';

const UNSAVED = "This browser can't save your progress, so download it.";
const AT_RISK = `This browser may delete your progress. ${DELETION} Download it to keep it.`;

const EXERCISES = 'Repair exercises';
const EXAMS = 'Practice exams';
const EXAM_SUMMARIES: Readonly<Record<ExamName, string>> = {
  ckad: 'Timed tasks for application developers, with a score and a review.',
  cka: 'Timed tasks for cluster administrators, with a score and a review.',
};

type Listed = Pick<Entry, 'name' | 'kind' | 'part' | 'title' | 'summary' | 'minutes'>;

const TOUR_ENTRY: Listed = {
  name: TOUR_ID,
  kind: 'lesson',
  part: COURSE[0]?.part ?? '',
  title: TOUR_TITLE,
  summary: 'Start here. Follow one Deployment through every component, then watch machines fail.',
  minutes: TOUR_MINUTES,
};

/** `shown`: the learner has reached the end with "Show me". */
type Mark = 'done' | 'shown' | undefined;

const forgetOpened = (): void => useProgress.setState({ opened: undefined });

const partOf = ({ kind, part }: Listed): string => (kind === 'exercise' ? EXERCISES : part || 'Lessons');

/** The list of lessons and exercises. */
export function CourseDialog(): ReactNode {
  const page = usePage();
  const run = useRun();
  const { lessons, isUnsaved, opened } = useProgress();
  const isAtRisk = usePersistence((state) => state.isAtRisk) && lessons.length > 0;
  useEffect(() => forgetOpened, []);
  const markOf = ({ name }: Listed): Mark => {
    const own = lessons.filter(({ lesson }) => presentName(lesson) === name);
    return own.some(({ isDone }) => isDone) ? 'done' : own.some(({ isShown }) => isShown) ? 'shown' : undefined;
  };
  const [search, setSearch] = useState('');
  const list = useRef<HTMLDivElement>(null);
  const findsTour = matchesSearch(`${TOUR_ENTRY.title} ${TOUR_ENTRY.summary}`, search);
  const found = [...(findsTour ? [TOUR_ENTRY] : []), ...searchCourse(search)];
  const exams = EXAM_NAMES.filter((name) => matchesSearch(`${name} practice exams`, search));
  const parts = [...new Set([...found.map(partOf), ...exams.map(() => EXAMS)])];
  const next = nextStep(lessons, useBookmark());
  const isReturning = useIsReturning();
  const start = (how: (opener: typeof Opener) => Promise<void>): void => {
    import('./open-lesson.ts').then(how, () =>
      complain(run, 'The lessons could not be loaded. Reload the page when you are online.'),
    );
  };
  const open = (source: Source): void => start(({ openLesson }) => openLesson(page, source));
  const openEntry = (entry: Listed): void => {
    if (entry === TOUR_ENTRY) TOUR.act({ page, run });
    else start(({ openFromCourse }) => openFromCourse(page, entry.name));
  };
  return (
    <Modal title="Lessons">
      <p>
        Predict what the cluster will do, then try it. Each lesson replaces your current cluster with a new one.{' '}
        <span>{isUnsaved ? UNSAVED : isAtRisk ? AT_RISK : 'Your progress stays in this browser.'}</span>
      </p>
      {opened !== undefined && (
        <p role="status">
          <b>{opened}</b>
        </p>
      )}
      <nav className={css.index} aria-label="parts of the course">
        {parts.map((part, index) => (
          <button key={part} type="button" role="link" onClick={() => list.current?.children[index]?.scrollIntoView()}>
            {part}
          </button>
        ))}
        {/* Not first, or the dialog would focus it and open the keyboard on a phone. */}
        <input
          type="search"
          aria-label="Search the course"
          placeholder="Search"
          value={search}
          onChange={({ target }) => setSearch(target.value)}
        />
      </nav>
      <div ref={list} className={css.course}>
        {parts.length === 0 && <p role="status">No lesson matches your search.</p>}
        {parts.map((part) => (
          <section key={part}>
            <h3>{part}</h3>
            <ol>
              {part === EXERCISES && search === '' && (
                <li>
                  <button type="button" onClick={() => start(({ openSurprise }) => openSurprise(page))}>
                    <span className={css.number}>?</span> <b>Surprise me</b>{' '}
                    <span className={css.summary}>Starts one of these exercises without telling you which.</span>
                  </button>
                </li>
              )}
              {part === EXAMS && exams.map((name) => <ExamRow key={name} name={name} />)}
              {found
                .filter((entry) => partOf(entry) === part)
                .map((entry) => (
                  <li key={entry.name}>
                    <Row
                      entry={entry}
                      mark={markOf(entry)}
                      isNext={entry.name === next}
                      open={() => openEntry(entry)}
                    />
                  </li>
                ))}
            </ol>
          </section>
        ))}
      </div>
      <div className={`${app.row} ${css.tools}`}>
        <small>For students:</small>
        {isReturning && next !== undefined && <NextStepButton className={`${app.button} ${app.main}`} />}
        <DialogButton dialog="homework">My homework</DialogButton>
        <button
          type="button"
          className={app.button}
          disabled={lessons.length === 0}
          onClick={() => download('kubarium-progress.json', progressText(lessons), 'application/json')}
        >
          Download my progress
        </button>
        <ProgressButton />
        <FileButton label="Open a lesson file" take={(text) => open({ text })} />
      </div>
      <div className={`${app.row} ${css.tools}`}>
        <small>For teachers:</small>
        <DialogButton dialog="lab-start">Use your lab sheet</DialogButton>
        <DialogButton dialog="assignment">Make an assignment</DialogButton>
        <DialogButton dialog="grades">Grade homework</DialogButton>
        <DialogButton dialog="lesson-editor">
          {readDraft() === undefined ? 'Write a lesson from this run' : 'Edit your lesson'}
        </DialogButton>
        <button type="button" className={`${app.button} ${css.last}`} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

function DialogButton({ dialog, children }: Pick<ViewState, 'dialog'> & { readonly children: string }): ReactNode {
  const { view } = useRun();
  return (
    <button type="button" className={app.button} onClick={() => view.getState().set({ dialog, toast: undefined })}>
      {children}
    </button>
  );
}

function ProgressButton(): ReactNode {
  const run = useRun();
  return (
    <label className={`${app.button} ${css.file}`}>
      Open a progress file
      <input
        type="file"
        className="visually-hidden"
        onChange={({ target }) => {
          const file = target.files?.[0];
          forgetOpened();
          if (file !== undefined) takeProgress(run, file).catch((error: unknown) => complain(run, error));
          // Allows the user to choose the same file again after a correction.
          target.value = '';
        }}
      />
    </label>
  );
}

function ExamRow({ name }: { readonly name: ExamName }): ReactNode {
  return (
    <li>
      <button type="button" onClick={() => location.assign(`#exam=${name}`)}>
        <span className={css.number}>
          <Icon name="latency" />
        </span>{' '}
        <b>{name.toUpperCase()} practice exam</b> <small>{EXAM_MINUTES} min</small>{' '}
        <span className={css.summary}>{EXAM_SUMMARIES[name]}</span>
      </button>
    </li>
  );
}

interface RowProps {
  readonly entry: Listed;
  readonly mark: Mark;
  /** It is the student's next step on the path. */
  readonly isNext: boolean;
  readonly open: () => void;
}

function Row({ entry, mark, isNext, open }: RowProps): ReactNode {
  const isDone = mark === 'done';
  const { name, kind, title, summary, minutes } = entry;
  const number = COURSE.filter((other) => other.kind === kind).findIndex((other) => other.name === name) + 1;
  return (
    <button type="button" data-lesson={name} aria-current={isNext ? 'step' : undefined} onClick={open}>
      <span className={css.number} data-done={isDone || undefined}>
        {isDone ? <Icon name="check" /> : entry === TOUR_ENTRY ? <Icon name="play" /> : number}
        {isDone && <span className="visually-hidden">Done:</span>}
      </span>{' '}
      <b>{title}</b> <small>{mark === 'shown' ? 'shown' : `${minutes} min`}</small>{' '}
      <span className={css.summary}>{summary}</span>
    </button>
  );
}
