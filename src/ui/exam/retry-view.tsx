import { useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import app from '../widgets/app.module.css';
import css from './exam.module.css';
import type { Exam } from './exam.ts';
import { Button, ConfirmButton, TaskText } from './parts.tsx';
import type { Retry } from './retry.ts';
import { Criteria } from './task-review.tsx';
import { Dock } from './workspace.tsx';

interface Props {
  readonly exam: Exam;
  readonly retry: Retry;
  readonly terminal: ReactNode;
}

/** One task of an ended exam beside its terminal, with the result of the last check. */
export function RetryView({ exam, retry, terminal }: Props): ReactNode {
  const { index, task, cluster } = retry;
  const { grade, isChecking } = useStore(retry.state);
  const { isReady } = useStore(cluster.state);
  const article = useRef<HTMLElement>(null);
  useEffect(() => void article.current?.scrollTo(0, 0), [grade]);
  const score = grade?.score;
  const result = score ? `This retry earns ${score.points} of ${score.maxPoints} points.` : grade && 'Not checkable.';
  return (
    <main className={css.workspace}>
      <p role="status">
        <b>{isChecking ? 'Checking your work…' : (result ?? `Retry of task ${index + 1}.`)}</b> Your exam score doesn't
        change.
      </p>
      <article data-pane ref={article} aria-label="Task" tabIndex={0}>
        <h2>{task.lesson.title}</h2>
        {score ? <Criteria criteria={score.criteria} /> : grade && <p className={app.problem}>{grade.detail}</p>}
        <TaskText text={cluster.statement} />
      </article>
      <footer className={css.buttons}>
        <ConfirmButton label="Reset task" onConfirm={() => exam.startRetry(index)}>
          This discards your changes and files in this retry, and gives you a fresh cluster.
        </ConfirmButton>
        <Button isMain aria-disabled={!isReady || isChecking} onClick={() => void retry.check()}>
          Check
        </Button>
      </footer>
      <Dock cluster={cluster} terminal={terminal} recover={() => exam.startRetry(index, retry.saved)} />
    </main>
  );
}
