import { useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { shareOf } from '../../course/exam/draw.ts';
import { must } from '../../lib/assert.ts';
import { announce } from '../base/announce.ts';
import { Icon } from '../base/icons.tsx';
import { RunContext } from '../session/use-run.ts';
import { isPhoneNow } from '../widgets/panes/phone.ts';
import { examOf, tasksOf, type Attempt } from './attempt.ts';
import css from './exam.module.css';
import type { Exam } from './exam.ts';
import { Button, ConfirmButton, TaskText } from './parts.tsx';
import type { TaskCluster } from './task-cluster.ts';

/** Ctrl-E only moves the cursor, and any key gives the terminal the focus as soon as it has loaded. */
const FOCUS_KEY = '\x05';

interface Props {
  readonly exam: Exam;
  readonly attempt: Attempt;
  readonly cluster: TaskCluster;
  readonly terminal: ReactNode;
}

/** The running exam: the task list and the open task, beside that task's terminal. */
export function Workspace({ exam, attempt, cluster, terminal }: Props): ReactNode {
  const { current, answers } = attempt;
  const tasks = tasksOf(attempt);
  const { lesson } = must(tasks[current]);
  const { isFlagged = false } = must(answers[current]);
  // The focus goes straight to the terminal, past the task.
  useEffect(
    () => announce(`Task ${current + 1}: ${lesson.title}. Shift+F6 goes from the terminal to its text.`),
    [current, lesson.title],
  );
  return (
    <main className={css.workspace}>
      <nav aria-label="Tasks" data-pane>
        {tasks.map(({ lesson: { title } }, index) => (
          <button
            key={index}
            type="button"
            title={title}
            aria-label={`${index + 1}. ${title}${answers[index]?.isFlagged ? ' (flagged)' : ''}`}
            aria-current={index === current}
            data-opened={answers[index]?.saved !== undefined}
            onClick={() => exam.openTask(index)}
          >
            <b>{index + 1}</b>
            {answers[index]?.isFlagged && <Icon name="flag" />}
          </button>
        ))}
      </nav>
      <article key={`task ${current}`} aria-label="Task" tabIndex={0} data-pane>
        <p className={css.note}>
          Task {current + 1} of {tasks.length} · about {lesson.minutes} minutes
          {attempt.seed !== undefined &&
            ` · ${Math.round(shareOf(examOf(attempt).name, tasks, current))}% of the score`}
        </p>
        <h2>{lesson.title}</h2>
        <TaskText text={cluster.statement} />
      </article>
      <footer className={css.buttons}>
        <Button aria-pressed={isFlagged} onClick={() => exam.setFlag(current, !isFlagged)}>
          <Icon name="flag" /> Flag
        </Button>
        <ConfirmButton label="Reset task" onConfirm={() => exam.resetTask()}>
          This discards your changes and files in this task, and gives you a fresh cluster. Other tasks aren't affected.
        </ConfirmButton>
        <Button isMain onClick={() => exam.openTask((current + 1) % tasks.length)}>
          {current + 1 < tasks.length ? 'Next task' : 'First task'}
        </Button>
      </footer>
      <Dock key={current} cluster={cluster} terminal={terminal} recover={() => exam.recover()} />
    </main>
  );
}

type DockProps = Pick<Props, 'cluster' | 'terminal'> & { readonly recover: () => void };

/** The terminal appears only after the setup, since an earlier input would make the run impossible to check. */
export function Dock({ cluster: { run, state }, terminal, recover }: DockProps): ReactNode {
  const { isReady, progress, problem } = useStore(state);
  const { failure, hangs } = useStore(run.state);
  const error = hangs ? "It isn't responding." : (failure?.detail ?? problem);
  useEffect(() => {
    if (isReady && !isPhoneNow() && run.view.getState().left.kind === 'terminal') run.terminals.press(FOCUS_KEY);
  }, [isReady, run]);
  if (error !== undefined)
    return (
      <section className={css.waiting} role="alert">
        <b>This task's cluster has stopped</b>
        <p>{error}</p>
        <Button onClick={recover}>Continue from your saved work</Button>
      </section>
    );
  if (!isReady)
    return (
      <label className={css.waiting}>
        {run.options.recording ? 'Restoring your work…' : "Setting up this task's cluster…"}
        <progress value={progress} />
      </label>
    );
  return (
    <section className={css.dock} aria-label="dock">
      <RunContext value={run}>{terminal}</RunContext>
    </section>
  );
}
