import type { ReactNode } from 'react';
import css from './class.module.css';
import { VariantCounts } from './counts.tsx';
import { useExperimentVote } from './experiment-poll.ts';
import { useFollowing, type Follower, type Following } from './follower.ts';
import { useParticipation } from './lab/participant.ts';
import { StudentLab } from './lab/student-lab.tsx';
import { PollCard } from './poll-card.tsx';
import { useStudent } from './student-link.ts';
import { Hand, LinkStatus, ServerLink, StudentPoll, type LinkProps } from './student-parts.tsx';
import { WorkCard } from './work-card.tsx';

const STANDING: Readonly<Record<Following['standing'], string>> = {
  waiting: "Waiting for the teacher's cluster.",
  behind: 'Catching up with the class.',
  following: "You're following the class.",
  differs: "Your cluster differs from the teacher's. Reload this page.",
};

const LAB_STANDING = {
  lab: "You're in the lab.",
  earlier: "This run began outside the lab, so it isn't shared.",
  other: undefined,
};

export function StudentBar({ link, follower }: LinkProps & { readonly follower: Follower }): ReactNode {
  const { standing, isTrying } = useFollowing();
  const poll = useStudent((student) => student.poll);
  const isOutside = useStudent((student) => student.link === 'outside');
  const { participant, showing = 'other' } = useParticipation();
  // The experiment's screen takes the answer.
  const isOnScreen = useExperimentVote(link, poll);
  const own = isOutside ? 'This is your own cluster.' : 'This is your own cluster. The class is continuing.';
  return (
    <section className={css.bar} aria-label="Class">
      <LinkStatus link={link}>
        <b>{LAB_STANDING[showing] ?? (isTrying ? own : STANDING[standing])}</b>
      </LinkStatus>
      {isTrying ? (
        <button type="button" className={participant ? css.button : css.main} onClick={() => follower.back()}>
          {isOutside ? 'Join the class' : 'Back to the class'}
        </button>
      ) : (
        <button type="button" className={css.button} disabled={standing === 'waiting'} onClick={() => follower.tryIt()}>
          Try it yourself
        </button>
      )}
      {participant && <StudentLab key={participant.lab.id} participant={participant} />}
      <span className={css.fill} />
      {isOnScreen && poll?.counts !== undefined && <VariantCounts poll={poll} />}
      {!isOutside && <ServerLink href="./#answers">Questions only</ServerLink>}
      {!isOutside && <Hand link={link} />}
      {poll !== undefined && !isOnScreen && (
        <PollCard poll={poll}>
          <StudentPoll key={poll.number} link={link} poll={poll} />
        </PollCard>
      )}
      <WorkCard />
    </section>
  );
}
