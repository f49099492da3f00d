import { useEffect, useState, type ReactNode } from 'react';
import { DOMAINS, EXAM_MINUTES, EXAM_NAMES, EXAM_TASKS, type ExamName } from '../../course/exam/curricula.ts';
import { drawTasks } from '../../course/exam/draw.ts';
import type { ExamTask } from '../../course/exam/task.ts';
import {
  assignmentText,
  MAX_EXAM_MINUTES,
  MAX_ITEMS,
  MAX_TITLE,
  parseAssignment,
} from '../../course/homework/assignment.ts';
import type { Assignment } from '../../course/homework/assignment.ts';
import { sum } from '../../course/homework/points.ts';
import { DEFAULT_COSTS, DEFAULT_POINTS, roundPoints, type Scoring } from '../../course/homework/scoring.ts';
import { scormPackage } from '../../course/homework/scorm-package.ts';
import { startingVersion } from '../../course/kubernetes-version.ts';
import { must } from '../../lib/assert.ts';
import { MAX_LINK_LENGTH } from '../../lib/sealed-text.ts';
import { COURSE } from '../lessons/catalogue.ts';
import { readDraft } from '../lessons/draft.ts';
import { FileButton } from '../lessons/file-button.tsx';
import { load, requireSteps } from '../lessons/open-lesson.ts';
import { counted } from '../../observe/selectors/words.ts';
import { useRun } from '../session/use-run.ts';
import { mayShareLessons } from '../share/ask-about-secrets.tsx';
import { CopiedText } from '../share/copied-text.tsx';
import app from '../widgets/app.module.css';
import { singleFile } from '../base/single-file.ts';
import { download } from '../base/save-file.ts';
import { createKeptForm } from '../widgets/kept-form.ts';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import { ExportButton, loadSingleFile, saveSingleFile } from '../share/export-button.tsx';
import { Choices, idOf, NumberField, SelectField, type Choice, type Picks } from './assignment-fields.tsx';
import css from './homework.module.css';
import { linkOf } from './open-assignment.ts';
import { headerOf, slugOf } from './titles.ts';

const LESSONS = COURSE.map((entry): Choice => ({
  ...entry,
  group: entry.part,
  item: { name: entry.name, version: startingVersion(entry) },
}));
const KINDS = [
  [undefined, 'Lessons'],
  ...EXAM_NAMES.map((name) => [name, `${name.toUpperCase()} practice exam`] as const),
] as const;
const IDENTITIES = [
  [undefined, 'Name'],
  ['id', 'Name and student ID'],
  ['email', 'Name and email'],
] as const;
const DEFAULT_TASK_COUNT = 6;

type Basics = Pick<Assignment, 'title' | 'askFor'>;

interface OwnLesson {
  /** The text of a lesson that is picked from the start. */
  readonly lesson?: string | undefined;
}

interface Exam {
  readonly name: ExamName;
  readonly tasks: ReadonlyMap<string, ExamTask>;
}

type KeptPicks = readonly (readonly [id: string, points: number])[];

/** What the teacher has entered. Each kind keeps its own picks. */
interface Entries extends Basics, Record<ExamName, { readonly picks: KeptPicks; readonly limit?: number }> {
  readonly exam: ExamName | undefined;
  readonly lessons: KeptPicks;
  readonly ownTexts: readonly string[];
  /** The one of `ownTexts` that came from the lesson editor. */
  readonly addedDraft: string;
  readonly hintPercent: number;
  readonly showMePercent: number;
  readonly format: Format | undefined;
}

const useCourseForm = createKeptForm<Entries>('assignment');
const useLabForm = createKeptForm<Entries>('lab-assignment');
/** Stands for a lab sheet's lesson among the kept picks, so that its points outlast a change to its goals. */
const LAB = '';

interface Form {
  readonly entries: Partial<Entries>;
  readonly change: typeof useCourseForm.setState;
}

/** A teacher picks lessons or exam tasks, and sets their points. */
export function AssignmentDialog({ lesson }: OwnLesson): ReactNode {
  const run = useRun();
  const useForm = lesson === undefined ? useCourseForm : useLabForm;
  const form: Form = { entries: useForm(), change: useForm.setState };
  const { exam, askFor } = form.entries;
  const [tasks, setTasks] = useState<Exam['tasks']>();
  useEffect(() => {
    if (exam === undefined) return;
    import('./exam-tasks.ts').then(({ TASKS }) => setTasks(TASKS)).catch((error: unknown) => complain(run, error));
  }, [exam, run]);
  const usualTitle = exam ? 'Exam' : 'Homework';
  const { title = lesson === undefined ? usualTitle : headerOf({ text: lesson }).title } = form.entries;
  const basics = { title, askFor };
  return (
    <Modal title="Make an assignment">
      <div className={css.settings}>
        <label className={css.title}>
          Title
          <input maxLength={MAX_TITLE} value={title} onChange={({ target }) => form.change({ title: target.value })} />
        </label>
        <SelectField label="Kind" options={KINDS} value={exam} onChange={(exam) => form.change({ exam })} />
        <SelectField
          label="Students enter"
          options={IDENTITIES}
          value={askFor}
          onChange={(askFor) => form.change({ askFor })}
        />
      </div>
      {exam && tasks ? (
        <ExamForm key={exam} name={exam} tasks={tasks} form={form} {...basics} />
      ) : (
        <LessonForm lesson={lesson} form={form} {...basics} />
      )}
    </Modal>
  );
}

/** Keeps the order of `choices`, so that picking the same items again gives the same assignment id. */
function selectionOf(choices: readonly Choice[], picks: Picks) {
  const chosen = choices.filter(({ item }) => picks.has(idOf(item)));
  return {
    items: chosen.map(({ item }) => item),
    points: chosen.map(({ item }) => must(picks.get(idOf(item)))),
    minutes: sum(chosen.map(({ minutes }) => minutes)),
  };
}

const ownChoice = (text: string): Choice => ({ ...headerOf({ text }), item: { text }, group: 'Your own lessons' });

const checkOwn = (text: string): Promise<unknown> => load({ text }, {}).then(requireSteps);

function LessonForm({ lesson, form, ...basics }: Basics & OwnLesson & { readonly form: Form }): ReactNode {
  const run = useRun();
  const { entries, change } = form;
  const { hintPercent = DEFAULT_COSTS.hintPercent, showMePercent = DEFAULT_COSTS.showMePercent } = entries;
  const { ownTexts = [], lessons = lesson === undefined ? [] : [[LAB, DEFAULT_POINTS] as const] } = entries;
  const own = [...new Set(lesson === undefined ? ownTexts : [lesson, ...ownTexts])].map(ownChoice);
  const picks: Picks = new Map(lessons.map(([id, points]) => [id === LAB ? must(lesson) : id, points]));
  const setPicks = (next: Picks): void =>
    change({ lessons: [...next].map(([id, points]) => [id === lesson ? LAB : id, points]) });
  const { items, points, minutes } = selectionOf([...LESSONS, ...own], picks);
  const draft = readDraft();
  const addOwn = (text: string): void => {
    const add = (): void =>
      change((now) => ({
        ownTexts: [...(now.ownTexts ?? []), text],
        lessons: [[text, DEFAULT_POINTS], ...(now.lessons ?? lessons)],
        ...(text === draft && { addedDraft: text }),
      }));
    checkOwn(text).then(add, (error: unknown) => complain(run, error));
  };
  // The form outlives edits to the draft, and must not hand out its earlier text.
  const { addedDraft } = entries;
  useEffect(() => {
    if (addedDraft === undefined || draft === undefined || draft === addedDraft) return;
    if (headerOf({ text: draft }).title !== headerOf({ text: addedDraft }).title) return;
    const updated = (text: string): string => (text === addedDraft ? draft : text);
    const update = (): void =>
      change(({ ownTexts = [], lessons = [] }) => ({
        ownTexts: ownTexts.map(updated),
        lessons: lessons.map(([id, points]) => [updated(id), points]),
        addedDraft: draft,
      }));
    checkOwn(draft).then(update, () =>
      complain(run, 'Your draft has an error now, so this list has the text that you added earlier.'),
    );
  }, [addedDraft, draft, change, run]);
  return (
    <>
      <div className={css.settings}>
        <NumberField
          label="A hint costs"
          unit="% of a lesson"
          max={100}
          value={hintPercent}
          onChange={(hintPercent) => change({ hintPercent })}
        />
        <NumberField
          label="Show me costs"
          unit="% per step"
          max={100}
          value={showMePercent}
          onChange={(showMePercent) => change({ showMePercent })}
        />
      </div>
      <Choices choices={[...own, ...LESSONS]} picks={picks} onChange={setPicks} />
      <Uses
        form={form}
        assignment={{ ...basics, items, scoring: { points, hintPercent, showMePercent } }}
        minutes={minutes}
      >
        <FileButton label="Add a lesson file" take={addOwn} />
        {draft !== undefined && (
          <button type="button" className={app.button} onClick={() => addOwn(draft)}>
            Add your draft
          </button>
        )}
      </Uses>
    </>
  );
}

function drawPicks({ name, tasks }: Exam, count: number): Picks {
  const drawn = drawTasks(tasks, name, Math.random(), Math.max(0, Math.min(count, MAX_ITEMS)));
  return new Map(drawn.map((task) => [task, DEFAULT_POINTS]));
}

function ExamForm({ name, tasks, form, ...basics }: Exam & Basics & { readonly form: Form }): ReactNode {
  const { entries, change } = form;
  const [drawn] = useState(() => ({ picks: [...drawPicks({ name, tasks }, DEFAULT_TASK_COUNT)] }));
  // Even an untouched draw is kept, because the teacher may have handed it out.
  useEffect(() => change((now) => ({ [name]: now[name] ?? drawn })), [change, name, drawn]);
  const kept: Entries[ExamName] = entries[name] ?? drawn;
  const picks: Picks = new Map(kept.picks);
  const setPicks = (next: Picks): void => change({ [name]: { ...kept, picks: [...next] } });
  const choices = DOMAINS[name].flatMap(({ id, title: group }) =>
    [...tasks]
      .filter(([, { domains }]) => domains[name]?.id === id)
      .map(([task, { lesson }]): Choice => ({ ...lesson, group, item: { name: task } })),
  );
  const { items, points, minutes } = selectionOf(choices, picks);
  const exam = { name, minutes: kept.limit ?? Math.ceil((items.length * EXAM_MINUTES) / EXAM_TASKS) };
  const draw = (count: number): void => setPicks(drawPicks({ name, tasks }, count));
  return (
    <>
      <div className={css.settings}>
        <NumberField label="Number of tasks" max={MAX_ITEMS} value={items.length || NaN} onChange={draw} />
        <button type="button" className={app.button} onClick={() => draw(items.length || DEFAULT_TASK_COUNT)}>
          Draw again
        </button>
        <NumberField
          label="Time limit"
          unit="minutes"
          max={MAX_EXAM_MINUTES}
          value={exam.minutes}
          onChange={(limit) => change({ [name]: { ...kept, limit } })}
        />
      </div>
      <Choices choices={choices} picks={picks} onChange={setPicks} />
      <Uses
        form={form}
        assignment={{ ...basics, items, exam, scoring: { points, ...DEFAULT_COSTS } }}
        minutes={minutes}
      />
    </>
  );
}

interface UsesProps {
  readonly form: Form;
  readonly assignment: Assignment & { readonly scoring: Scoring };
  readonly minutes: number;
  readonly children?: ReactNode;
}

const FORMATS = {
  link: [
    'A link',
    'Students open it in their browser. Save the assignment file for yourself, because you need it for grading.',
  ],
  json: ['An assignment file', 'Students drop it on their Kubarium page. Keep it, because you need it for grading.'],
  html: ['An HTML file', 'It includes Kubarium, so students just open it. Keep it, because you need it for grading.'],
  scorm: [
    'A SCORM package',
    "Upload it to your course platform. Each student's browser reports its own score, which no replay verifies.",
  ],
} as const;
type Format = keyof typeof FORMATS;
/** The first is the default. The single file has no address that students could open, so it offers no link. */
const OFFERED: readonly Format[] = singleFile ? ['html', 'json', 'scorm'] : ['link', 'json', 'html', 'scorm'];

function Uses({ form, assignment, minutes, children }: UsesProps): ReactNode {
  const run = useRun();
  const { format = must(OFFERED[0]) } = form.entries;
  const [link, setLink] = useState<{ readonly text: string; readonly url: string }>();
  const { title, items, exam, scoring } = assignment;
  const points = counted(roundPoints(sum(scoring.points.filter(Number.isFinite))), 'point');
  const text = assignmentText(assignment);
  const handOut = async (action: () => Promise<void> | void): Promise<void> => {
    const ownLessons = items.flatMap((item) => ('text' in item ? item.text : []));
    if (await mayShareLessons(ownLessons, 'Every student')) await action();
  };
  const button = (label: string, action: () => void, look = ''): ReactNode => {
    const click = async (): Promise<void> => {
      try {
        // A student's page must not refuse what this one has written.
        parseAssignment(text);
        run.view.getState().set({ toast: undefined });
        await handOut(action);
      } catch (error) {
        complain(run, error);
      }
    };
    return (
      <button
        type="button"
        className={`${app.button} ${look}`}
        disabled={items.length === 0}
        onClick={() => void click()}
      >
        {label}
      </button>
    );
  };
  const saveHtml = (): Promise<void> =>
    saveSingleFile(slugOf(title), { kind: 'assignment', text: assignmentText(parseAssignment(text)) });
  const saveScorm = async (): Promise<void> =>
    download(`${slugOf(title)}.zip`, scormPackage(await loadSingleFile(), parseAssignment(text)), 'application/zip');
  const saveJson = (): void => download(`${slugOf(title)}.assignment.json`, text, 'application/json');
  const url = link?.text === text && format === 'link' ? link.url : '';
  return (
    <>
      <p className={css.sum} role="status">
        {items.length === 0
          ? `Pick up to ${MAX_ITEMS} ${exam ? 'tasks' : 'lessons and exercises'}. Students don't need an account.`
          : `${counted(items.length, exam ? 'task' : 'lesson')}, ${points}, about ${minutes} minutes.`}
        {exam && " Kubarium doesn't proctor the exam, and its solutions are public."}
        {url.length > MAX_LINK_LENGTH && ' The link is long, so email or chat apps may truncate it. A file is safer.'}
      </p>
      {link && url !== '' && <CopiedText name="link to this assignment" text={url} click={link} />}
      <div className={`${css.settings} ${css.exports}`}>
        <SelectField<Format>
          label="Give students"
          options={OFFERED.map((name) => [name, FORMATS[name][0]] as const)}
          value={format}
          onChange={(format) => form.change({ format })}
        />
        <small>{FORMATS[format][1]}</small>
      </div>
      <div className={`${app.row} ${css.tools}`}>
        {children}
        <i className={css.first} />
        {(format === 'link' || format === 'json') &&
          button('Save the assignment file', saveJson, format === 'json' ? app.main : '')}
        {format === 'link' && button('Copy the link', () => setLink({ text, url: linkOf(assignment) }), app.main)}
        {format === 'html' && (
          <ExportButton
            isMain
            label="Save the HTML file"
            disabled={items.length === 0}
            save={() => handOut(saveHtml)}
          />
        )}
        {format === 'scorm' && (
          <ExportButton
            isMain
            label="Save the SCORM package"
            disabled={items.length === 0}
            save={() => handOut(saveScorm)}
          />
        )}
        <button type="button" className={app.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </>
  );
}
