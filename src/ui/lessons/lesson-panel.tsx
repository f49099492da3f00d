import { useEffect, useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { CommandMenu } from '../commands/command-menu.tsx';
import { opens, useCommands, type Command } from '../commands/registry.ts';
import type { Page } from '../session/page.ts';
import { usePage, useRun, useView } from '../session/use-run.ts';
import { useGuide } from '../stores/guide.ts';
import { entryAfter } from './catalogue.ts';
import css from './lesson.module.css';
import { LessonText } from './lesson-text.tsx';
import { openLesson } from './open-lesson.ts';
import { Button, Sheet } from './parts.tsx';
import { usePlayer, type Player } from './player.ts';
import { StepView } from './step-view.tsx';

interface Props {
  readonly player: Player;
}

/** The column of the open lesson. */
export function LessonPanel(): ReactNode {
  const { view } = useRun();
  const player = usePlayer((state) => state.player);
  useEffect(
    () =>
      view.subscribe((now, before) => {
        if (now.selected !== before.selected && now.selected !== undefined) useGuide.setState({ inspects: true });
      }),
    [view],
  );
  return player && <Lesson player={player} />;
}

function Lesson({ player }: Props): ReactNode {
  const { phase, trial, solution } = useStore(player.state);
  const { position } = player;
  const { lesson, name, isDraft } = player.opening;
  const step = phase === 'steps' ? position : undefined;
  const stage = trial !== undefined ? 'trial' : solution === 'running' ? 'act' : (step?.stage ?? phase);
  return (
    <section className={css.lesson} aria-label="lesson" data-stage={stage} data-step={step?.index}>
      <header className={css.head}>
        <h2 title={lesson.title}>{lesson.title}</h2>
        {step !== undefined && (
          <small>
            <span className="visually-hidden">Step </span>
            {step.index + 1} of {lesson.steps.length}
          </small>
        )}
        <Menu player={player} />
      </header>
      <progress
        className={css.steps}
        aria-hidden="true"
        max={lesson.steps.length}
        value={phase === 'end' ? lesson.steps.length : (step?.index ?? 0) + (step?.stage === 'reveal' ? 1 : 0)}
      />
      {name === undefined && <Origin isDraft={isDraft} />}
      <Body player={player} />
      <p className="visually-hidden" role="status">
        {step?.stage === 'reveal' && step.step.goal !== undefined && 'The step is done. The lesson shows its result.'}
      </p>
    </section>
  );
}

function Origin({ isDraft }: { readonly isDraft: boolean }): ReactNode {
  const set = useView((view) => view.set);
  return (
    <p className={css.origin}>
      {isDraft ? 'This is a preview of your draft. ' : 'This lesson comes from a file or link.'}
      {isDraft && (
        <button type="button" className={css.link} onClick={() => set({ dialog: 'lesson-editor' })}>
          Back to the editor
        </button>
      )}
    </p>
  );
}

function Body({ player }: Props): ReactNode {
  const { phase, share, problem } = useStore(player.state);
  const { home, position } = player;
  const { summary, minutes } = player.opening.lesson;
  if (phase === 'failed')
    return (
      <Sheet
        title="The lesson could not be set up"
        buttons={<Button onClick={() => player.restart()}>Try again</Button>}
      >
        <p className={css.status} data-bad role="alert">
          {problem}
        </p>
      </Sheet>
    );
  if (phase === 'boot' || phase === 'setup')
    return (
      <Sheet title="">
        <LessonText text={summary} />
        <p className={css.note}>It takes about {minutes} minutes.</p>
        <p className={css.status} role="status">
          {phase === 'boot' ? 'The cluster starts.' : 'The lesson sets up its cluster.'}
        </p>
        <progress aria-label="set-up" value={phase === 'boot' ? undefined : 0.5 + share / 2} />
      </Sheet>
    );
  if (home === undefined || position === undefined)
    return (
      <Sheet title="" buttons={<Button onClick={() => player.backToLesson()}>Back to the lesson</Button>}>
        <p className={css.status}>The lesson cannot follow this branch.</p>
      </Sheet>
    );
  if (phase === 'end') return <End player={player} learned={home.judge.fill(player.opening.lesson.learned)} />;
  return <StepView player={player} judge={home.judge} position={position} />;
}

function End({ player, learned }: Props & { readonly learned: string }): ReactNode {
  const page = usePage();
  const set = useView((view) => view.set);
  const { name, lesson } = player.opening;
  const next = entryAfter(name);
  const buttons = (
    <>
      <Button onClick={() => player.goTo(lesson.steps.length - 1)}>Back</Button>
      <Button onClick={() => set({ dialog: 'lessons' })}>All lessons</Button>
      {next !== undefined && (
        <Button isMain isLast onClick={() => void openLesson(page, { name: next.name })}>
          Next {next.kind}
        </Button>
      )}
    </>
  );
  return (
    <Sheet title={`You have finished this ${lesson.kind}`} buttons={buttons}>
      <LessonText text={learned} />
      {next !== undefined && (
        <p className={css.hint}>
          Next: <b>{next.title}</b> ({next.minutes} min). {next.summary}
        </p>
      )}
      <p className={css.row}>
        {lesson.kind === 'exercise' && <AnotherVariant player={player} />}
        <Button onClick={() => player.close()}>Keep playing with this cluster</Button>
      </p>
    </Sheet>
  );
}

function AnotherVariant({ player }: Props): ReactNode {
  const page = usePage();
  return <Button onClick={() => openVariant(page, player)}>Another variant</Button>;
}

function openVariant(page: Page, { opening: { name, text, seed } }: Player): void {
  void openLesson(page, name === undefined ? { text } : { name }, seed + 1);
}

function Menu({ player }: Props): ReactNode {
  const commands = useMemo((): Command[] => {
    const { kind } = player.opening.lesson;
    const variant: Command = { name: 'Another variant', act: ({ page }) => openVariant(page, player) };
    return [
      { name: 'Restart the step', act: () => player.restartStep() },
      { name: `Restart the ${kind}`, act: () => player.restart() },
      ...(kind === 'exercise' ? [variant] : []),
      opens('All lessons', 'lessons'),
      { name: `Leave the ${kind}`, act: () => player.close() },
    ];
  }, [player]);
  useCommands(commands);
  return <CommandMenu label="Restart or leave the lesson" groups={[commands]} />;
}
