import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { PASS_PERCENT } from '../../course/exam/curricula.ts';
import { counted } from '../../observe/selectors/words.ts';
import app from '../widgets/app.module.css';
import { TASKS } from '../homework/exam-tasks.ts';
import { usePlatformOf } from '../homework/platform-status.tsx';
import { examOf, type Paper } from './attempt.ts';
import { downloadExam, useDownload, type Download } from './download.ts';
import css from './exam.module.css';
import type { Exam } from './exam.ts';
import { Button, TaskText } from './parts.tsx';

const RULES = `
- You have a terminal and an editor, including vim, but no map, explanations or hints. You can use the
  [Kubernetes documentation](https://kubernetes.io/docs/).
- Do the tasks in any order, and flag those that you want to return to. Click code in a task to copy it.
- Each task has its own cluster, so files and aliases don't carry over. \`k\` is already short for \`kubectl\`.
- In the real exam, you first connect with \`ssh\` to the host that a task names. Here you start where kubectl already works.
- Only the final state is scored, so any correct method works and partial solutions earn points. Doing something that a
  task forbids halves its score.
- To delete a word, press Ctrl-Alt-W or Alt-Backspace, because Ctrl-W can close the tab.
- This browser saves your work. The clock can't be paused, and it keeps running if you close the tab.
`;

const DOWNLOAD_STATUS: Partial<Record<Download['state'], string>> = {
  idle: 'Starting first downloads the rest of Kubarium, in case you lose your connection.',
  loading: 'Downloading the exam, in case you lose your connection.',
  kept: 'The exam is downloaded, so it will continue if you lose your connection.',
  cached: "The exam is downloaded, but this browser can't keep an offline copy here, so stay connected if you can.",
};

export function StartScreen({ exam, paper }: { readonly exam: Exam; readonly paper: Paper }): ReactNode {
  const { attempt, unreadable } = useStore(exam.state);
  const isReported = usePlatformOf(paper).score !== undefined;
  const earlier = attempt?.endedAt === undefined ? 'unfinished exam' : 'last review';
  const { state, part, cause } = useDownload();
  const [isStarting, setIsStarting] = useState(false);
  const isWaiting = isStarting && state === 'loading';
  useEffect(() => {
    if (isStarting && ['kept', 'cached', 'unneeded'].includes(state)) exam.start(paper);
  }, [isStarting, state, exam, paper]);
  const start = (): void => {
    setIsStarting(true);
    void downloadExam();
  };
  return (
    <main className={css.sheet}>
      <h2>
        {counted(paper.assignment.items.length, 'task')} in {counted(examOf(paper).minutes, 'minute')}
      </h2>
      {paper.seed !== undefined ? (
        <p>
          The tasks are drawn from a pool of{' '}
          {[...TASKS.values()].filter(({ domains }) => domains[examOf(paper).name]).length}. Each domain counts by its
          weight in the curriculum, which its tasks share equally. The pass mark is {PASS_PERCENT}%.
        </p>
      ) : (
        <p>
          You are taking this exam as <b translate="no">{[paper.name, paper.studentId].filter(Boolean).join(', ')}</b>.
          {isReported
            ? ' Your score is only sent to the course once you see it here, so reopen the exam if time runs out while it is closed.'
            : ' At the end, you download a submission for your teacher.'}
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
      <p role="status">{isWaiting ? 'The clock will start when the download has finished.' : DOWNLOAD_STATUS[state]}</p>
      {state === 'failed' && (
        <p className={app.problem} role="alert">
          <b>The exam couldn't be downloaded.</b> {cause} You can start anyway, but a task may stop if it can't reach
          the server.
        </p>
      )}
      <div className={css.buttons}>
        <Button isMain aria-disabled={isWaiting} onClick={start}>
          {state === 'failed' ? 'Retry and start' : isWaiting ? 'Starting…' : 'Start'}
        </Button>
        {(isWaiting || state === 'failed') && <Button onClick={() => exam.start(paper)}>Start anyway</Button>}
        {attempt && <Button onClick={() => exam.resume()}>Open your {earlier}</Button>}
        {state === 'loading' && <progress aria-label="Download" value={part} />}
      </div>
    </main>
  );
}
