import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { PASS_PERCENT } from '../../course/exam/curricula.ts';
import { handInText } from '../../course/homework/hand-in.ts';
import { must } from '../../lib/assert.ts';
import { counted } from '../../observe/selectors/words.ts';
import { dated } from '../homework/student-work.ts';
import { slugOf } from '../homework/titles.ts';
import { reportUnexpected } from '../session/problems.ts';
import { download } from '../base/save-file.ts';
import { PlatformStatus, usePlatformOf } from '../homework/platform-status.tsx';
import {
  examOf,
  hasProvisionalScore,
  isUncheckable,
  needsScoring,
  practicePaper,
  scoreOf,
  tasksOf,
  verdictOf,
  wholePercent,
  type Attempt,
} from './attempt.ts';
import css from './exam.module.css';
import type { Exam } from './exam.ts';
import { Button, ConfirmButton } from './parts.tsx';
import { TaskReview } from './task-review.tsx';
import { watchTask } from './watch-task.ts';

interface Props {
  readonly exam: Exam;
  readonly attempt: Attempt;
  readonly leave: () => void;
}

export function Review(props: Props): ReactNode {
  const { exam, attempt, leave } = props;
  const { answers, seed, endedAt, deadline } = attempt;
  const { retry, isRetrying } = useStore(exam.state);
  const opened = answers.filter(({ saved }) => saved !== undefined).length;
  const scored = opened - answers.filter(needsScoring).length;
  return (
    <main className={css.sheet} hidden={isRetrying}>
      {endedAt === deadline && <p role="status">Time is up, so the exam has ended.</p>}
      {seed === undefined && <Submission {...props} />}
      {scored < opened ? (
        <label className={css.waiting}>
          Scoring your work: {scored} of {counted(opened, 'task')} done
          <progress value={scored} max={opened} />
        </label>
      ) : (
        <>
          <Scores attempt={attempt} />
          <section aria-label="Tasks">
            {tasksOf(attempt).map((task, index) => (
              <TaskReview
                key={index}
                number={index + 1}
                task={task}
                answer={must(answers[index])}
                retried={retry?.index !== index ? undefined : isRetrying ? 'open' : 'waiting'}
                retry={() => (retry?.index === index ? exam.showRetry(true) : exam.startRetry(index))}
                scoreAgain={() => void exam.score(index)}
                watch={(saved) => void watchTask(exam, task, saved, leave)}
              />
            ))}
          </section>
          {seed !== undefined && (
            <Button isMain onClick={() => exam.state.setState({ offer: practicePaper(examOf(attempt).name) })}>
              New exam
            </Button>
          )}
        </>
      )}
    </main>
  );
}

function Scores({ attempt }: Pick<Props, 'attempt'>): ReactNode {
  const { domains } = scoreOf(attempt);
  const unchecked = attempt.answers.filter(isUncheckable).length;
  const earned = scoreOf({
    ...attempt,
    answers: attempt.answers.map((answer) => (isUncheckable(answer) ? {} : answer)),
  });
  return (
    <section className={css.scores} aria-label="Score">
      <h2>{verdictOf(attempt)}</h2>
      {unchecked > 0 && (
        <p>
          There is no total, because {counted(unchecked, 'task')} couldn't be checked. The rest of your work earns{' '}
          {wholePercent(earned.percent)}% of the whole exam.
        </p>
      )}
      {attempt.answers.some(hasProvisionalScore) && (
        <p>
          You did some tasks in another version of Kubarium, so their replay may have missed points that you earned.
        </p>
      )}
      <p className={css.note}>
        The pass mark is {PASS_PERCENT}%. Domains count by their weight, and tasks count equally within their domain.{' '}
        {attempt.seed === undefined
          ? 'Your teacher may weight the tasks differently.'
          : "This isn't an official result."}
      </p>
      <table>
        <tbody>
          {domains.map(({ domain, percent, tasks }) => (
            <tr key={domain.id}>
              <th scope="row">{domain.title}</th>
              <td className={css.note}>
                {counted(tasks, 'task')}, weight {domain.weight}%
              </td>
              <td>
                <progress aria-hidden value={percent} max={100} />
              </td>
              <td>{wholePercent(percent)}%</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** Available while scoring is still running, because the teacher's grader replays the work itself. */
function Submission({ exam, attempt, leave }: Props): ReactNode {
  const isReported = usePlatformOf(attempt).score !== undefined;
  const save = (): void => {
    const text = handInText(dated({ ...attempt, works: attempt.answers.map(({ saved }) => saved?.work ?? null) }));
    download(`${slugOf(attempt.assignment.title)}-${slugOf(attempt.name)}.hand-in.json`, text, 'application/json');
  };
  return (
    <section className={css.submission} aria-label="Submission">
      <PlatformStatus subject={attempt} />
      <p>
        {!isReported && (
          <>
            <b>Give your submission to your teacher.</b> Kubarium doesn't send it for you.{' '}
          </>
        )}
        The file contains your name
        {attempt.studentId !== undefined && ', your ID'} and everything you typed.
      </p>
      <div className={css.buttons}>
        <Button isMain onClick={save}>
          Download submission
        </Button>
        {!isReported && !attempt.answers.some(needsScoring) && (
          <ConfirmButton
            label="Delete from this browser"
            onConfirm={() => void exam.storage.delete().then(leave, reportUnexpected)}
          >
            This removes your work and its review, so download your submission first.
          </ConfirmButton>
        )}
      </div>
    </section>
  );
}
