import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { draftOf } from '../../course/draft.ts';
import { parseLessonOrExperiment } from '../../course/experiment/parse.ts';
import { isExperiment } from '../../course/header.ts';
import type { Mistake } from '../../course/lesson.ts';
import { MAX_LINK_LENGTH } from '../../lib/sealed-text.ts';
import app from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import { Markdown } from '../widgets/markdown.tsx';
import { EXPERIMENTS } from '../examples/experiments.ts';
import { PAGES } from '../help/pages.ts';
import type { Run } from '../session/run.ts';
import { usePage, useRun } from '../session/use-run.ts';
import { mayShareLessons } from '../share/ask-about-secrets.tsx';
import { CopiedText } from '../share/copied-text.tsx';
import { linkWith } from '../base/single-file.ts';
import { ExportButton, saveSingleFile } from '../share/export-button.tsx';
import { fragmentOf } from './address.ts';
import css from './dialogs.module.css';
import { continueDraft, forgetEarlierDraft, keepDraft, readDraft, setDraftAside, takeOfferedText } from './draft.ts';
import { EarlierDrafts } from './earlier-drafts.tsx';
import { FileButton } from './file-button.tsx';
import { createLessonCode, type LessonCode } from './lesson-code.ts';
import { openLesson } from './open-lesson.ts';
import { usePlayer } from './player.ts';
import { useCheck, type Check } from './use-check.ts';

/** The pane is too narrow for the page's pictures. */
const textOfPage = (name: string): string =>
  PAGES.find(({ file }) => file === name)?.text.replaceAll(/^!\[.*$/gm, '') ?? '';

/** The parts of the manual beside the text. */
const FORMAT = {
  lesson: `${textOfPage('write-a-lesson.md')}\n${textOfPage('lesson-format.md')}`,
  experiment: `${textOfPage('experiments.md').replace(/^[^]*?^## (?=Write your own)/m, '# ')}\n${textOfPage('lesson-format.md')}`,
};

type Kind = keyof typeof FORMAT;

function textOfRun({ work, view }: Run): string {
  const recording = work.recording();
  if (recording === undefined) throw new Error('The cluster is still starting.');
  return draftOf(recording, view.getState().mode);
}

/** The teacher's draft, or else a lesson that starts from the run. */
function firstText(run: Run): string {
  return continueDraft() ?? (run.work.recording() === undefined ? '' : textOfRun(run));
}

/** Teachers write, test and share a lesson here. */
export function EditorDialog(): ReactNode {
  const run = useRun();
  const place = useRef<HTMLDivElement>(null);
  const code = useRef<LessonCode>(undefined);
  const [first] = useState(() => firstText(run));
  const [text, setText] = useState(first);
  const [note, setNote] = useState('');
  const [lastCheck, startCheck] = useCheck();
  useEffect(() => {
    if (place.current === null) return undefined;
    const made = createLessonCode(place.current, first, (next) => {
      setText(next);
      setNote(keepDraft(next) ? '' : "This browser can't store your draft. Save it as a file.");
    });
    code.current = made;
    return () => made.dispose();
  }, [first]);
  const parsed = useMemo(() => parseLessonOrExperiment(text), [text]);
  const kind = useMemo((): Kind => (isExperiment(text) ? 'experiment' : 'lesson'), [text]);
  const check = lastCheck?.text === text ? lastCheck : undefined;
  const mistakes = check?.report?.mistakes ?? parsed.mistakes;
  useEffect(() => code.current?.mark(mistakes), [mistakes]);
  /** A text that the teacher can get again from its run, lesson or file. */
  const copied = useRef(readDraft() === undefined ? first : undefined);
  const replace = (next: string, isCopy = true): void => {
    const isOwn = text !== copied.current && text !== next && text.trim() !== '';
    const isKept = isOwn && setDraftAside(text);
    if (isOwn && !isKept && !confirm("This browser can't keep your current draft. Replace it anyway?")) return;
    copied.current = isCopy ? next : undefined;
    code.current?.replace(next);
    if (!isCopy && keepDraft(next)) forgetEarlierDraft(next);
    if (isKept) setNote((warning) => warning || 'Your previous text is under Earlier drafts.');
  };
  useEffect(() => {
    const offered = takeOfferedText();
    if (offered === undefined) return;
    replace(offered);
    code.current?.goTo(offered.split('\n').findIndex((line) => /^[`~]+variant/.test(line)) + 1);
  });
  return (
    <Modal title={kind === 'lesson' ? 'Write a lesson' : 'Write an experiment'}>
      <div className={css.editor}>
        {/* Escape closes the editor's own popups first. The draft is safe in either case. */}
        <div ref={place} className={css.code} />
        <div className={css.side}>
          <EarlierDrafts current={text} open={(earlier) => replace(earlier, false)} />
          <Findings kind={kind} mistakes={mistakes} check={check} goTo={(line) => code.current?.goTo(line)} />
          <article aria-label="Lesson format" tabIndex={0}>
            <Markdown text={FORMAT[kind]} topLevel={3} actionOf={() => undefined} />
          </article>
        </div>
      </div>
      <p className={css.said} role="status">
        {note}
      </p>
      <div className={`${app.row} ${css.tools}`}>
        <Sources replace={replace} />
        <Uses text={text} title={parsed.lesson?.title} check={check} startCheck={startCheck} tell={setNote} />
      </div>
    </Modal>
  );
}

interface FindingsProps {
  readonly kind: Kind;
  readonly mistakes: readonly Mistake[];
  readonly check: Check | undefined;
  readonly goTo: (line: number) => void;
}

function Findings({ kind, mistakes, check, goTo }: FindingsProps): ReactNode {
  const count = mistakes.length === 1 ? '1 error' : `${mistakes.length} errors`;
  const fine =
    check === undefined
      ? `No errors found. Choose Check to run the ${kind} as a test.`
      : `The ${kind} passed the check.`;
  const isRunning = check !== undefined && check.report === undefined;
  return (
    <section className={css.findings} aria-label="mistakes" tabIndex={0}>
      <b role="status">{isRunning ? `Checking the ${kind}.` : mistakes.length > 0 ? count : fine}</b>
      {isRunning && <progress aria-label="check" />}
      {isRunning && <small>{check.doing}</small>}
      <ul>
        {mistakes.map(({ line, message }, index) => (
          <li key={index}>
            <button type="button" onClick={() => goTo(line)}>
              <b>Line {line}:</b> {message}
            </button>
          </li>
        ))}
        {check?.report?.measured.map((fact, index) => (
          <li key={`${index} ${fact}`}>
            <small>{fact}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Sources({ replace }: { readonly replace: (text: string) => void }): ReactNode {
  const run = useRun();
  const open = usePlayer(({ player }) => (player?.opening.isDraft === false ? player.opening.text : undefined));
  const fromRun = (): void => {
    try {
      replace(textOfRun(run));
    } catch (error) {
      complain(run, error);
    }
  };
  const fromExperiment = (): void =>
    void EXPERIMENTS[0]?.load().then(replace, (error: unknown) => complain(run, error));
  return (
    <>
      <button type="button" className={app.button} onClick={fromRun}>
        Start from this run
      </button>
      <button type="button" className={app.button} onClick={fromExperiment}>
        Start an experiment
      </button>
      {open !== undefined && (
        <button type="button" className={app.button} onClick={() => replace(open)}>
          Copy the open lesson
        </button>
      )}
      <FileButton label="Open a file" take={replace} />
    </>
  );
}

interface UsesProps {
  readonly text: string;
  /** Undefined: the text has mistakes. */
  readonly title: string | undefined;
  readonly check: Check | undefined;
  readonly startCheck: (text: string | undefined) => void;
  readonly tell: (note: string) => void;
}

function Uses({ text, title, check, startCheck, tell }: UsesProps): ReactNode {
  const page = usePage();
  const run = useRun();
  const [link, setLink] = useState<{ readonly text: string; readonly url: string }>();
  const isRunning = check !== undefined && check.report === undefined;
  const name =
    (title ?? '')
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu)
      ?.join('-') ?? 'lesson';
  const share = async (): Promise<void> => {
    if (!(await mayShareLessons([text]))) return;
    const url = linkWith(fragmentOf({ text }));
    setLink({ text, url });
    if (url.length > MAX_LINK_LENGTH) tell('The link is long, so email or chat apps may truncate it. A file is safer.');
  };
  const saveHtml = async (): Promise<void> => {
    if (await mayShareLessons([text])) await saveSingleFile(name, { kind: 'lesson', text });
  };
  const preview = (): void => {
    keepDraft(text);
    void openLesson(page, { text });
  };
  const button = (label: string, onClick: () => void, isOn = title !== undefined, look = ''): ReactNode => (
    <button type="button" className={`${app.button} ${look}`} disabled={!isOn} onClick={onClick}>
      {label}
    </button>
  );
  return (
    <>
      {button('Save as a file', () => download(`${name}.md`, text, 'text/markdown'), true, css.last)}
      <ExportButton label="Save as HTML" disabled={title === undefined} save={saveHtml} />
      {button('Copy a link', () => void share())}
      {button(isRunning ? 'Stop the check' : 'Check', () => startCheck(isRunning ? undefined : text))}
      {button('Preview', preview, undefined, app.main)}
      {button('Close', () => closeDialog(run), true)}
      {link?.text === text && (
        <div className={css.link}>
          <CopiedText name="link to this lesson" text={link.url} click={link} />
        </div>
      )}
    </>
  );
}
