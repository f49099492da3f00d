import { useEffect, useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { CommandMenu } from '../commands/command-menu.tsx';
import { opens, useCommands, type Command } from '../commands/registry.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Page } from '../session/page.ts';
import { usePage, useRun, useView } from '../session/use-run.ts';
import { useGuide } from '../stores/guide.ts';
import { EXPERIMENTS } from '../examples/experiments.ts';
import { KeyTerms } from '../glossary/definitions.tsx';
import { entryAfter } from './catalogue.ts';
import { isLabPreview } from './lab-preview.ts';
import css from './lesson.module.css';
import { LessonText } from './lesson-text.tsx';
import { openLesson, openSurprise } from './open-lesson.ts';
import { Button, Language, Sheet } from './parts.tsx';
import { usePlayer, type Player } from './player.ts';
import { RoundScore } from './round-score.tsx';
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
  return (
    player && (
      <Language value={player.opening.lesson.lang}>
        <Lesson player={player} />
      </Language>
    )
  );
}

function Lesson({ player }: Props): ReactNode {
  const { phase, trial, solution } = useStore(player.state);
  const { position } = player;
  const { lesson, name, text, isDraft, isSurprise, homework } = player.opening;
  const title = isSurprise === true && phase !== 'end' ? 'A surprise exercise' : lesson.title;
  const step = phase === 'steps' ? position : undefined;
  const stage = trial !== undefined ? 'trial' : solution === 'running' ? 'act' : (step?.stage ?? phase);
  return (
    <section className={css.lesson} aria-label="lesson" data-stage={stage} data-step={step?.index}>
      <header className={css.head}>
        <h2 title={title} lang={lesson.lang}>
          {title}
        </h2>
        {step !== undefined && !(lesson.tray && lesson.steps.length === 1) && (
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
      {name === undefined && <Origin text={text} isDraft={isDraft} />}
      {homework !== undefined && <HomeworkLine student={homework.student} />}
      <Body player={player} />
      <p className="visually-hidden" role="status">
        {step?.stage === 'reveal' && step.step.goal !== undefined && 'Step complete. See the lesson for the result.'}
      </p>
    </section>
  );
}

function Origin({ text, isDraft }: { readonly text: string; readonly isDraft: boolean }): ReactNode {
  const set = useView((view) => view.set);
  if (isLabPreview(text))
    return (
      <p className={css.origin}>
        This is a preview of your lab.{' '}
        <button type="button" className={css.link} onClick={() => set({ dialog: 'lab-start' })}>
          Back to the form
        </button>
      </p>
    );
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

function HomeworkLine({ student }: { readonly student: string }): ReactNode {
  const set = useView((view) => view.set);
  return (
    <p className={css.origin}>
      Homework for <span translate="no">{student}</span>.{' '}
      <button type="button" className={css.link} onClick={() => set({ dialog: 'homework' })}>
        Show the list
      </button>
    </p>
  );
}

function Body({ player }: Props): ReactNode {
  const { phase, share, problem } = useStore(player.state);
  const { home, position } = player;
  const { summary, minutes, kind } = player.opening.lesson;
  if (phase === 'failed')
    return (
      <Sheet
        isOurs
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
        {player.opening.isSurprise !== true && <LessonText text={summary} />}
        {kind !== 'start' && <p className={css.note}>It takes about {minutes} minutes.</p>}
        <p className={css.status} role="status">
          {phase === 'boot' ? 'Starting the cluster.' : "Setting up the lesson's cluster."}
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
  const { name, lesson, homework, isSurprise = false } = player.opening;
  const { shown } = useStore(player.state, ({ help }) => help);
  const guesses = useStore(player.state, (state) => state.guesses);
  const next = homework === undefined && !isSurprise ? entryAfter(name) : undefined;
  const experiment =
    homework === undefined ? EXPERIMENTS.find(({ lessons }) => lessons.includes(name ?? '')) : undefined;
  const variant = variantOf(player);
  const buttons = (
    <>
      <Button onClick={() => player.goTo(lesson.steps.length - 1)}>Back</Button>
      {homework === undefined ? (
        <Button onClick={() => set({ dialog: 'lessons' })}>All lessons</Button>
      ) : (
        <Button isMain isLast onClick={() => set({ dialog: 'homework' })}>
          Back to the homework
        </Button>
      )}
      {next !== undefined && (
        <Button isMain isLast onClick={() => void openLesson(page, { name: next.name })}>
          Next {next.kind}
        </Button>
      )}
    </>
  );
  return (
    <Sheet isOurs title={`You have ${shown.length > 0 ? 'seen' : 'finished'} this ${lesson.kind}`} buttons={buttons}>
      {player.home && <RoundScore judge={player.home.judge} guesses={guesses} />}
      <LessonText text={learned} />
      {shown.length > 0 && homework === undefined && (
        <p className={css.status}>
          You used Show me in {counted(shown.length, 'step')}, so it does not count as done.{' '}
          <button type="button" className={css.link} onClick={() => player.restart()}>
            Do it yourself
          </button>
        </p>
      )}
      {experiment !== undefined && (
        <p>
          <button type="button" className={css.link} onClick={() => location.assign(`#experiment=${experiment.name}`)}>
            Experiment: {experiment.title}
          </button>
        </p>
      )}
      {next !== undefined && (
        <p className={css.hint}>
          Next: <b>{next.title}</b> ({next.minutes} min). {next.summary}
        </p>
      )}
      <p className={css.row}>
        {variant !== undefined && <Button onClick={() => variant.open(page)}>{variant.name}</Button>}
        <Button onClick={() => player.close()}>Keep playing with this cluster</Button>
      </p>
      {(lesson.lang ?? 'en').startsWith('en') && <KeyTerms markdown={player.opening.text} />}
    </Sheet>
  );
}

/** Undefined: it is no exercise, or the homework has chosen its variant. */
function variantOf({ opening }: Player): { readonly name: string; open(page: Page): void } | undefined {
  const { lesson, name, text, seed, isSurprise, homework } = opening;
  if (lesson.kind !== 'exercise' || homework !== undefined) return undefined;
  if (isSurprise === true) return { name: 'Another surprise', open: (page) => void openSurprise(page) };
  return {
    name: 'Another variant',
    open: (page) => void openLesson(page, name === undefined ? { text } : { name }, seed + 1),
  };
}

function Menu({ player }: Props): ReactNode {
  const commands = useMemo((): Command[] => {
    const { kind } = player.opening.lesson;
    const variant = variantOf(player);
    return [
      { name: 'Restart the step', act: () => player.restartStep() },
      { name: `Restart the ${kind}`, act: () => player.restart() },
      ...(variant === undefined
        ? []
        : [{ name: variant.name, act: ({ page }) => variant.open(page) } satisfies Command]),
      opens('All lessons', 'lessons'),
      { name: `Leave the ${kind}`, act: () => player.close() },
    ];
  }, [player]);
  useCommands(commands);
  return <CommandMenu label="Restart or leave the lesson" groups={[commands]} />;
}
