import { useEffect, useState, type ReactNode } from 'react';
import type { ClassQuestion, Poll, Roster } from '../../class/protocol.ts';
import { usePlayer } from '../lessons/player.ts';
import { usePresentQuestion } from '../lessons/present-question.ts';
import { idOf } from '../lessons/reports.ts';
import css from './class.module.css';
import { Counts, QuestionText, VariantCounts } from './counts.tsx';
import { useExperimentPrediction, type Prediction } from './experiment-poll.ts';
import { TeacherLab } from './lab/teacher-lab.tsx';
import { manifestsOf } from './manifests.ts';
import { PollCard } from './poll-card.tsx';
import { AskDialog, InvitationDialog } from './teacher-dialogs.tsx';
import { toggleNames, useTeacher, type TeacherLink } from './teacher-link.ts';

interface Props {
  readonly link: TeacherLink;
}

const STANDING = {
  connecting: 'Connecting to the class.',
  waiting: "Another page is leading the class. Students can't see this one.",
  lost: (
    <span>
      The server isn't responding. Restart it with <span translate="no">--class</span>, then open the new address that
      it prints.
    </span>
  ),
};

/** For a page that was opened without the server's token. */
export function LockedBar(): ReactNode {
  return (
    <section className={css.bar} aria-label="Class">
      <p role="status" className={css.trouble}>
        To lead the class, open the address that Kubarium printed in your terminal. It ends in{' '}
        <span translate="no">?token=…</span>
      </p>
    </section>
  );
}

const WITHHELD = 'The class is paused because of a Secret. Undo it, or start a new cluster.';

export function TeacherBar({ link }: Props): ReactNode {
  const { link: standing, invitation, roster, poll, problem, withheld, sharesView } = useTeacher();
  const trouble = withheld === undefined ? problem : WITHHELD;
  const inLesson = usePresentQuestion(({ question, fact }) => (fact === undefined ? question : undefined));
  const experiment = useExperimentPrediction(link);
  const prediction = experiment.fact === undefined ? (experiment.question ?? inLesson) : undefined;
  const [dialog, setDialog] = useState<'invitation' | 'ask'>();
  const close = (): void => setDialog(undefined);
  const ask = (question: ClassQuestion): void => link.send({ t: 'ask', question });
  if (standing !== 'leading' || invitation === undefined)
    return (
      <section className={css.bar} aria-label="Class">
        <p role="status" className={css.trouble}>
          {STANDING[standing === 'leading' ? 'connecting' : standing]}
        </p>
        {standing === 'waiting' && (
          <button type="button" className={css.button} onClick={() => link.send({ t: 'lead' })}>
            Lead from this page
          </button>
        )}
      </section>
    );
  return (
    <section className={css.bar} aria-label="Class">
      <button
        type="button"
        className={css.button}
        title="Show the address, class code and QR code in large print"
        onClick={() => setDialog('invitation')}
      >
        Invite <code translate="no">{invitation.code}</code>
      </button>
      {roster !== undefined && <b>{rosterText(roster)}</b>}
      <Hands link={link} hands={roster?.hands ?? []} />
      <p className={`${css.fill} ${trouble === undefined ? css.quiet : css.trouble}`} role="status">
        {trouble ?? 'Students receive everything you type.'}
      </p>
      {withheld !== undefined && (
        <button type="button" className={css.button} onClick={withheld.askAgain}>
          Share the Secret
        </button>
      )}
      <label className={css.check} title="Students see your view, your selection and your position on the timeline">
        <input
          type="checkbox"
          checked={sharesView}
          onChange={({ target }) => useTeacher.setState({ sharesView: target.checked })}
        />
        Share my view
      </label>
      {prediction !== undefined && withheld === undefined && prediction.id !== poll?.question.id && (
        <button type="button" className={css.main} onClick={() => ask(withManifests(prediction))}>
          Ask the class to predict
        </button>
      )}
      <button type="button" className={css.button} onClick={() => setDialog('ask')}>
        Ask a question
      </button>
      <TeacherLab link={link} />
      {poll !== undefined && roster !== undefined && (
        <TeacherPoll link={link} poll={poll} roster={roster} experiment={experiment} />
      )}
      {dialog === 'invitation' && <InvitationDialog invitation={invitation} close={close} />}
      {dialog === 'ask' && <AskDialog ask={ask} close={close} />}
    </section>
  );
}

function rosterText({ here, behind, differs, trying }: Roster): string {
  const parts = [
    [behind, 'behind'],
    [differs, differs === 1 ? 'differs' : 'differ'],
    [trying, 'trying'],
  ] as const;
  return [`${here} here`, ...parts.filter(([count]) => count > 0).map((part) => part.join(' '))].join(' · ');
}

/** Students see neither the teacher's lesson nor the editor. */
function withManifests(question: ClassQuestion): ClassQuestion {
  const { opening, home } = usePlayer.getState().player ?? {};
  if (opening === undefined || home === undefined) return question;
  const predictions = opening.lesson.steps.flatMap((step) => step.predictions);
  const prediction = predictions.find(({ name }) => question.id === `${idOf(opening)}/${name}`);
  if (prediction === undefined) return question;
  const { files, drafts } = home.run.work.state.getState();
  return {
    ...question,
    manifests: manifestsOf(opening.lesson, prediction, new Map([...files, ...drafts]), home.judge.fill),
  };
}

function Hands({ link, hands }: Props & { readonly hands: readonly string[] }): ReactNode {
  const hides = useTeacher((teacher) => teacher.hidesNames);
  const hasLab = useTeacher(({ lab }) => lab !== undefined);
  const names = hands.filter((name) => name !== '').join(', ');
  return (
    <>
      <p role="status" className={css.hands}>
        {hands.length > 0 && <b>{hands.length === 1 ? '1 hand' : `${hands.length} hands`}</b>}
        {names !== '' && !hides && <bdi translate="no">: {names}</bdi>}
      </p>
      {(names !== '' || hasLab) && (
        <button type="button" className={css.button} onClick={toggleNames}>
          {hides ? 'Show names' : 'Hide names'}
        </button>
      )}
      {hands.length > 0 && (
        <button type="button" className={css.button} onClick={() => link.send({ t: 'lower-hands' })}>
          Lower all
        </button>
      )}
    </>
  );
}

interface PollProps extends Props {
  readonly poll: Poll;
  readonly roster: Roster;
  readonly experiment: Prediction;
}

function TeacherPoll({ link, poll, roster, experiment }: PollProps): ReactNode {
  const isOnScreen = poll.question.id === experiment.question?.id;
  const lessonFact = usePresentQuestion(({ facts }) => facts[poll.question.id]);
  const fact = isOnScreen ? experiment.fact : lessonFact;
  const lacksFact = poll.counts !== undefined && poll.fact === undefined && fact !== undefined;
  useEffect(() => {
    if (lacksFact) link.send({ t: 'reveal', fact });
  }, [link, lacksFact, fact]);
  const reveal = (
    <button type="button" className={css.main} onClick={() => link.send({ t: 'reveal', fact })}>
      Reveal the counts
    </button>
  );
  // The experiment shows the question and its options, and its columns need the room.
  if (isOnScreen && poll.counts !== undefined) return <VariantCounts poll={poll} />;
  if (isOnScreen)
    return (
      <>
        <b>{roster.answered} answered</b>
        {reveal}
      </>
    );
  return (
    <PollCard poll={poll}>
      <QuestionText poll={poll} />
      {poll.counts !== undefined && <Counts poll={poll} />}
      <div className={css.row}>
        <b className={css.fill}>{roster.answered} answered</b>
        {poll.counts === undefined && reveal}
        <button type="button" className={css.button} onClick={() => link.send({ t: 'ask', question: undefined })}>
          End the question
        </button>
      </div>
    </PollCard>
  );
}
