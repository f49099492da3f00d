import type { World } from '../../observe/model/world.ts';
import {
  newestOfMixedReleases,
  runsRelease,
  UPGRADED_COMPONENTS,
  versionedProcesses,
} from '../../observe/selectors/component-versions.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { replacementOf } from '../answers/upgrade.ts';
import { Rank, sentences, type Headline, type Moment } from './headline.ts';
import { visitsText } from './visits.ts';

/** A replacement normally takes less. After that, the line counts down to kubeadm's timeout and hides no symptoms. */
const USUAL_DURATION = 1.5 * MINUTE;

/** Says which static Pod kubeadm is replacing. `cluster` is the headline without that. */
export function ofReplacement(moment: Moment, cluster: Headline): Headline | undefined {
  const replacement = replacementOf(moment.world);
  if (replacement === undefined) return undefined;
  const { host, program, says, progress, isFailing, since, timeout } = replacement;
  const isStuck = isFailing || moment.now - since > USUAL_DURATION;
  const isOnHost = cluster.subject !== undefined && 'host' in cluster.subject && cluster.subject.host === host;
  // The restart explains trouble on its own machine, but an outage of the whole control plane is worth telling anyway.
  const isExpected = isOnHost && !isStuck && moment.world.faults.size === 0 && cluster.rank < Rank.controlPlane;
  const problem = cluster.bad && !isExpected && !isFailing ? cluster : undefined;
  return {
    topic: 'upgrade',
    rank: Rank.progress,
    bad: isFailing || problem !== undefined,
    says,
    next: isStuck ? { text: 'It times out', at: since + timeout, margin: 3 * SECOND } : undefined,
    more: sentences(problem?.says ?? progress, !isStuck && visitsText(moment)),
    subject: problem?.subject ?? { kind: 'component', host, program },
    waits: true,
  };
}

/** A healthy cluster with mixed versions says what is left to upgrade. */
export function withVersionSkew(moment: Moment, headline: Headline): Headline {
  const skew = headline.topic === 'calm' ? versionSkewText(moment.world) : undefined;
  return skew === undefined ? headline : { ...headline, more: sentences(skew, visitsText(moment)), subject: undefined };
}

function versionSkewText(world: World): string | undefined {
  const newest = newestOfMixedReleases(world);
  if (newest === undefined) return undefined;
  const older = versionedProcesses(world).filter(
    (process) => process.program !== 'etcd' && !runsRelease(process, newest),
  );
  if (older.length === 0) return 'The etcd members run different versions.';
  const counts = [...UPGRADED_COMPONENTS].flatMap(([program, name]) => {
    const { length } = older.filter((process) => process.program === program);
    return length === 0 ? [] : counted(length, name);
  });
  const what = counts.length > 2 ? counted(older.length, 'component') : listed(counts);
  return `Versions are mixed: ${what} ${older.length === 1 ? "isn't" : "aren't"} on ${newest.gitVersion} yet.`;
}
