import { Fragment, use, useState, type ReactNode } from 'react';
import type { Judge } from '../../course/judge.ts';
import type { Part } from '../../course/lesson.ts';
import { Boundary, late } from '../widgets/boundary.tsx';
import { Markdown, type LinkAction } from '../widgets/markdown.tsx';
import type { Run } from '../session/run.ts';
import { showTerminal, typeIntoTerminal } from '../session/terminal-lines.ts';
import { usePage, useRun } from '../session/use-run.ts';
import { useGuide } from '../stores/guide.ts';
import type { Target } from '../../observe/model/target.ts';
import type { InspectorTab } from '../stores/view-store.ts';
import { openPanel } from '../widgets/panes/frame-store.ts';
import { termMarker } from '../glossary/definitions.tsx';
import { unsavedFiles } from './unsaved-files.ts';
import { clickableOf } from './commands.ts';
import css from './lesson.module.css';
import { openLesson } from './open-lesson.ts';
import { Button, CommandText, Language } from './parts.tsx';
import { shortName } from './predictions.ts';
import { ShowButtons } from './show-buttons.tsx';

const ExplanationOf = late(async () => (await import('../why/explanation.tsx')).ExplanationOf);

/** Markdown of a lesson. A click on a command types it into the terminal, and a link can lead to another lesson. */
export function LessonText({
  text,
  isOurs = false,
  definesTerms = false,
}: {
  readonly text: string;
  readonly definesTerms?: boolean;
  readonly isOurs?: boolean;
}): ReactNode {
  const lang = use(Language);
  const page = usePage();
  const run = useRun();
  const actionOf: LinkAction = (href) => {
    const name = /^#lesson=([\w-]+)$/.exec(href)?.[1];
    return name === undefined ? undefined : () => void openLesson(page, { name });
  };
  return (
    <Markdown
      text={text}
      lang={isOurs ? undefined : lang}
      createMarker={definesTerms && (lang ?? 'en').startsWith('en') ? termMarker : undefined}
      topLevel={3}
      actionOf={actionOf}
      codeOf={(...code) => commandButton(run, ...code)}
    />
  );
}

function commandButton(run: Run, code: string, language?: string): ReactNode {
  const clickable = clickableOf(code, language);
  if (language === undefined && /^-.*$/.test(code))
    return (
      <code translate="no" className={css.flag}>
        {code}
      </code>
    );
  if (clickable === undefined) return undefined;
  const { lines, start } = clickable;
  const type = async (): Promise<void> => {
    run.playhead.backToNow();
    openPanel('dock', true);
    // The command must read what the learner sees in the editor.
    for (const [path, text] of unsavedFiles(run.work.state.getState().drafts))
      if (!(await run.control.file(path, text))) return;
    if (start === undefined) return typeIntoTerminal(run, lines);
    showTerminal(run);
    // Ctrl-E and Ctrl-U empty the line.
    run.terminals.press(`\x05\x15${start}`);
  };
  const title =
    start === undefined
      ? 'Saves your edits and runs this in the terminal'
      : 'Types the start of this line into the terminal';
  return (
    <button translate="no" type="button" className={css.command} title={title} onClick={() => void type()}>
      <CommandText text={code} />
    </button>
  );
}

interface PartsProps {
  readonly parts: readonly Part[];
  /** The judge of the shown run. */
  readonly judge: Judge;
  readonly fill?: (markdown: string) => string;
}

export function Parts({ parts, judge, fill = judge.fill }: PartsProps): ReactNode {
  return parts.map((part) => {
    if (part.kind === 'text') return <LessonText key={part.line} definesTerms text={fill(part.markdown)} />;
    if (part.kind === 'why') return <Why key={part.line} words={judge.command(part.target)} />;
    const { line, select, tab } = part;
    const target = select === undefined ? undefined : judge.target(select);
    return (
      <Fragment key={line}>
        <ShowButtons show={part} judge={judge} />
        {target && tab && <Inspect target={target} tab={tab} />}
      </Fragment>
    );
  });
}

/** The inspector takes room from the picture, so it waits for this button. */
function Inspect({ target, tab }: { readonly target: Target; readonly tab: InspectorTab }): ReactNode {
  const { view } = useRun();
  const inspect = (): void => {
    view.getState().set({ selected: target, tab });
    useGuide.setState({ inspects: true });
    openPanel('inspector', true);
  };
  return (
    <p className={css.row}>
      <Button onClick={inspect}>
        Inspect <code translate="no">{shortName(target)}</code>
      </Button>
    </p>
  );
}

const scrollTo = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' });

/** An exercise shows it when the learner has asked for the diagnosis. */
function Why({ words }: { readonly words: string }): ReactNode {
  const { veil, hasAsked } = useGuide();
  const [choice, setChoice] = useState<boolean>();
  const isOpen = choice ?? hasAsked === true;
  if (veil === 'exercise' || veil === 'prediction') return null;
  return (
    <div className={css.why}>
      <button type="button" className={css.button} aria-expanded={isOpen} onClick={() => setChoice(!isOpen)}>
        Why?
      </button>
      <Boundary part="The answer" shows={isOpen}>
        {isOpen && (
          <div ref={scrollTo}>
            <ExplanationOf words={words} />
          </div>
        )}
      </Boundary>
    </div>
  );
}
