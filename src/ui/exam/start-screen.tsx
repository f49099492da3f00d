import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { PASS_PERCENT } from '../../course/exam/curricula.ts';
import { counted } from '../../observe/selectors/words.ts';
import app from '../widgets/app.module.css';
import { examOf, type Paper } from './attempt.ts';
import css from './exam.module.css';
import type { Exam } from './exam.ts';
import { Button, TaskText } from './parts.tsx';

const RULES = `
- You have a terminal and an editor, including vim, but no map, explanations or hints. You can use the
  [Kubernetes documentation](https://kubernetes.io/docs/).
- Do the tasks in any order, and flag those that you want to return to. Click code in a task to copy it.
- Each task has its own cluster, so files and aliases don't carry over. \`k\` is already short for \`kubectl\`.
- Only the final state is scored, so any correct method works and partial solutions earn points. Doing something that a
  task forbids halves its score.
- To delete a word, press Ctrl-Alt-W or Alt-Backspace, because Ctrl-W tries to close the tab.
- This browser saves your work. The clock can't be paused, and it keeps running if you close the tab.
`;

export function StartScreen({ exam, paper }: { readonly exam: Exam; readonly paper: Paper }): ReactNode {
  const { attempt, unreadable } = useStore(exam.state);
  const earlier = attempt?.endedAt === undefined ? 'unfinished exam' : 'last review';
  return (
    <main className={css.sheet}>
      <h2>
        {counted(paper.assignment.items.length, 'task')} in {counted(examOf(paper).minutes, 'minute')}
      </h2>
      {paper.seed !== undefined ? (
        <p>The tasks follow the curriculum's weights, and the pass mark is {PASS_PERCENT}%.</p>
      ) : (
        <p>
          You are taking this exam as <b translate="no">{[paper.name, paper.studentId].filter(Boolean).join(', ')}</b>.
          At the end, you download a submission for your teacher.
        </p>
      )}
      <TaskText text={RULES} />
      <p className={css.note}>
        This isn't an official exam. Kubarium's tasks are its own, and it isn't affiliated with the CNCF or the Linux
        Foundation.
      </p>
      {unreadable !== undefined && (
        <p className={app.problem} role="alert">
          Your earlier exam can't be opened, and starting will replace it. {unreadable}
        </p>
      )}
      {attempt && <p>Starting replaces your {earlier}.</p>}
      <div className={css.buttons}>
        <Button isMain onClick={() => exam.start(paper)}>
          Start
        </Button>
        {attempt && <Button onClick={() => exam.resume()}>Open your {earlier}</Button>}
      </div>
    </main>
  );
}
