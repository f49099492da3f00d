import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { must } from '../../lib/assert.ts';
import { counted } from '../../observe/selectors/words.ts';
import { Logo } from '../base/icons.tsx';
import { usePaneKeys } from '../commands/pane-keys.ts';
import type { ScreenProps } from '../session/page.ts';
import app from '../widgets/app.module.css';
import { NoticeArea, Notices } from '../widgets/notice-area.tsx';
import { PlatformCard } from '../homework/platform-status.tsx';
import { FullScreenButton } from '../widgets/full-screen.tsx';
import type { Attempt } from './attempt.ts';
import css from './exam.module.css';
import type { Exam } from './exam.ts';
import { Button, ConfirmButton } from './parts.tsx';
import { RetryView } from './retry-view.tsx';
import { Review } from './review.tsx';
import { StartScreen } from './start-screen.tsx';
import { Workspace } from './workspace.tsx';

const WARNING_SECONDS = 300;

interface Props extends ScreenProps {
  readonly exam: Exam;
  readonly leave: () => void;
}

export function ExamScreen({ exam, leave, terminal, children }: Props): ReactNode {
  const { offer, attempt, cluster, watched, retry, isRetrying, secondsLeft = 0 } = useStore(exam.state);
  const { problem, isTakenOver } = useStore(exam.storage.state);
  usePaneKeys();
  const content = (): ReactNode => {
    if (isTakenOver) return <TakenOver />;
    if (offer) return <StartScreen exam={exam} paper={offer} />;
    if (cluster) return <Workspace exam={exam} attempt={must(attempt)} cluster={cluster} terminal={terminal} />;
    return (
      <>
        <Review exam={exam} attempt={must(attempt)} leave={leave} />
        {isRetrying && <RetryView exam={exam} retry={must(retry)} terminal={terminal} />}
      </>
    );
  };
  return (
    <>
      {watched && (
        <div className={css.watched}>
          <section aria-label="Your exam run">
            <Button onClick={watched.leave}>Back to the review</Button>
            <p>
              <b>{watched.title}.</b> Changes here don't affect your score.
            </p>
          </section>
          {children}
        </div>
      )}
      {/* The review stays mounted behind a run, so that it keeps its scroll position. */}
      <div className={css.screen}>
        <header>
          <Logo />
          <h1>{(offer ?? attempt)?.assignment.title}</h1>
          {cluster && <Countdown seconds={secondsLeft} />}
          {cluster ? (
            <EndButtons exam={exam} attempt={must(attempt)} leave={leave} />
          ) : isRetrying ? (
            <Button onClick={() => exam.showRetry(false)}>Back to the review</Button>
          ) : (
            <Button onClick={leave}>Leave</Button>
          )}
          <FullScreenButton className={app.button} />
        </header>
        {problem !== undefined && (
          <p className={app.problem} role="alert">
            <b>This exam isn't being saved.</b> You can finish it here, but don't reload or close this tab. {problem}
          </p>
        )}
        {content()}
        {cluster && (
          <Notices>
            <PlatformCard />
          </Notices>
        )}
        {!watched && <NoticeArea />}
      </div>
    </>
  );
}

function Countdown({ seconds }: { readonly seconds: number }): ReactNode {
  const isLow = seconds < WARNING_SECONDS;
  return (
    <>
      <b role="timer" aria-label="Time left" translate="no" data-low={isLow || undefined}>
        {new Date(seconds * 1_000).toISOString().slice(12, 19)}
      </b>
      <span role="status" className="visually-hidden">
        {isLow && `Less than ${WARNING_SECONDS / 60} minutes left`}
      </span>
    </>
  );
}

function EndButtons({
  exam,
  attempt,
  leave,
}: Pick<Props, 'exam' | 'leave'> & { readonly attempt: Attempt }): ReactNode {
  const { answers } = attempt;
  const unopened = answers.filter(({ saved }) => saved === undefined).length;
  const flagged = answers.filter(({ isFlagged }) => isFlagged).length;
  const unsaved = answers.filter(({ saved }) => saved?.drafts.length).length;
  return (
    <>
      <ConfirmButton label="Leave" onConfirm={leave}>
        The clock keeps running while you are away. Open the exam again to continue.
      </ConfirmButton>
      <ConfirmButton label="End exam" onConfirm={() => exam.end()}>
        {unopened > 0 && `You haven't opened ${counted(unopened, 'task')}. `}
        {flagged > 0 && `You have flagged ${counted(flagged, 'task')}. `}
        {unsaved > 0 && `The editor has unsaved changes in ${counted(unsaved, 'task')}. `}
        Your work will be scored, and you won't be able to change it.
      </ConfirmButton>
    </>
  );
}

function TakenOver(): ReactNode {
  return (
    <main className={css.sheet}>
      <h2 role="alert">This exam is open in another tab</h2>
      <p>Your work continues there, because only one tab can save it at a time.</p>
      <Button isMain onClick={() => location.reload()}>
        Continue here instead
      </Button>
    </main>
  );
}
