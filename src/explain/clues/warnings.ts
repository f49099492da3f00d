// The Warning Events that kubectl describe would show, for when no clue explains an object's state.
import type { KubeObject, Pod } from '../../api/types.gen.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { instant } from '../../observe/selectors/time-text.ts';
import { warningsAbout } from '../../observe/selectors/warnings.ts';
import { objectOf, readAs } from '../../observe/store/stored.ts';
import { SECOND } from '../../sim/env.ts';
import type { Answer } from '../answers/answer.ts';
import { failingPodOf } from '../causes/object.ts';
import type { Facts } from '../questions/question.ts';
import type { Subject } from '../subject.ts';
import type { Clue } from './clue.ts';

const MAX_WARNINGS = 3;
const QUOTED_END = 60;
/** These only repeat a container's status. */
const REPEATS_STATUS = /^Back-off |^Error: \w+$/;

/** A workload's Events include those of its failing Pod. */
export function warningClues(facts: Facts, { stored }: Subject, { bad, says, details = [] }: Answer): Clue[] {
  if (stored === undefined) return [];
  const object = objectOf(stored) as Partial<KubeObject>;
  const pod = bad ? failingPodOf(facts, stored) : undefined;
  // A healthy object has recovered from the Warnings from before its last change.
  const since = bad ? 0 : stored.at - (stored.at === stored.createdAt ? SECOND : 0);
  const owners = pod && pod.metadata?.uid !== object.metadata?.uid ? [object, pod] : [object];
  const answer = [says, ...details].join('\n');
  const clues = owners.flatMap((owner: Partial<KubeObject>) =>
    currentWarnings(facts.world, owner).flatMap((event) => {
      const { reason = '', message = '' } = readAs('events', event);
      const isOver = event.at < since || (reason === 'FailedScheduling' && (owner as Partial<Pod>).spec?.nodeName);
      if (isOver || REPEATS_STATUS.test(message) || isQuoted(message, answer)) return [];
      const who = owner === object ? 'It' : `Pod ${owner.metadata?.name ?? ''}`;
      return { says: `${who} has a Warning Event from ${instant(event.at)}:\n${reason}: ${message}` };
    }),
  );
  return clues.slice(-MAX_WARNINGS);
}

/** A later Event with the same reason supersedes an earlier one. */
function currentWarnings(world: World, owner: Partial<KubeObject>): StoredObject[] {
  const reasonOf = (event: StoredObject) => readAs('events', event).reason;
  const events = warningsAbout(world, owner);
  return events.filter((event) => event === events.findLast((other) => reasonOf(other) === reasonOf(event)));
}

/** An Event often puts a few words before the error that the status has too. */
const isQuoted = (message: string, answer: string): boolean =>
  answer.includes(
    message
      .trim()
      .replace(/^Error: /, '')
      .slice(-QUOTED_END),
  );
