import { obstacleText } from '../../../explain/answers/blockers.ts';
import { diagnoseEtcd } from '../../../observe/diagnosis/etcd.ts';
import { writeSubject } from '../../../observe/model/cutaways.ts';
import { etcdLeader, processOf } from '../../../observe/model/leaders.ts';
import { instant } from '../../../observe/selectors/time-text.ts';
import type { Micros } from '../../../sim/env.ts';
import { oldest } from '../../stores/journal.ts';
import { MAX_SUBJECTS, type Records, type Story, type Subject } from '../parts/story.ts';
import { electionSteps, overwriteSteps, writeSteps, type EtcdStep } from './episodes.ts';

interface Episode extends Subject {
  readonly at: Micros;
  readonly steps: () => EtcdStep[];
}

const LIVE: Subject = { id: 'live', label: 'The members, live' };

export function etcdStory(records: Records, id: string | undefined): Story<EtcdStep> {
  const episodes = episodesOf(records);
  const subjects = [LIVE, ...episodes.slice(0, MAX_SUBJECTS)];
  const live = liveStep(records);
  const episode = id === undefined ? episodes[0] : episodes.find((other) => other.id === id);
  // An old episode must not hide what is wrong now.
  const isOutdated = episode === undefined || live.failed === true || episode.at < lastDisruption(records);
  if (id === LIVE.id || (id === undefined && isOutdated)) return { subjects, subject: LIVE, steps: [live] };
  if (episode)
    return {
      subjects,
      subject: episode,
      steps: episode.steps().filter(({ at = Infinity }) => at >= oldest(records.journal)),
    };
  const text = 'It happens after this moment, or its history has been dropped. The members are shown as they are now.';
  return { subjects, subject: undefined, steps: [{ title: 'This event is not on record.', text }] };
}

/** Newest first, as far back as the journal can show the members. */
function episodesOf(records: Records): Episode[] {
  const { elections, proposals, overwrites } = records.history;
  const episodes = [
    ...elections.items.map((won) => ({
      id: `election ${won.term}`,
      at: won.at,
      label: `${won.host} wins term ${won.term}`,
      steps: () => electionSteps(records, won),
    })),
    ...proposals.items.map((entry) => ({
      id: writeSubject(entry),
      at: entry.at,
      label: entry.text ?? `entry ${entry.index}`,
      steps: () => writeSteps(records, entry),
    })),
    ...overwrites.items.map((lost) => ({
      id: `overwrite ${lost.host} ${lost.index}`,
      at: lost.at,
      label: `${lost.host} loses entry ${lost.index}`,
      steps: () => overwriteSteps(records, lost),
    })),
  ];
  return episodes
    .filter(({ at }) => at > oldest(records.journal))
    .sort((a, b) => b.at - a.at)
    .map((episode) => ({ ...episode, label: `${episode.label} (${instant(episode.at)})` }));
}

/** When a fault last began or ended, or a member started or stopped. */
function lastDisruption({ world, history }: Records): Micros {
  const faults = history.faults.items.map(({ at, until }) => until ?? at);
  return Math.max(0, ...faults, ...[...world.members.keys()].map((host) => processOf(world, host, 'etcd')?.since ?? 0));
}

function liveStep(records: Records): EtcdStep {
  if (records.world.members.size === 0) return { title: 'etcd has not started yet.', text: '' };
  const problem = diagnoseEtcd(records);
  const leader = etcdLeader(records.world);
  if (problem?.kind === 'no-quorum') {
    const { together, members, needed } = problem.quorum;
    return {
      failed: true,
      title: 'etcd has no quorum, so it can’t commit any write.',
      text: `A commit or an election needs ${needed} of ${members} members, and the largest working group has ${together}.`,
    };
  }
  if (problem && problem.kind !== 'no-leader')
    return { failed: true, title: `etcd can’t commit: ${obstacleText(problem)}.`, text: '' };
  if (problem || !leader)
    return {
      failed: true,
      title: 'etcd has no working leader.',
      text: 'The first member whose election timeout runs out will ask for votes.',
    };
  return {
    actor: leader.host,
    title: `${leader.host} leads term ${leader.term}.`,
    text: 'It appends every write to its log, and commits the entry once a majority has it on disk.',
  };
}
