import { missingPart } from '../../observe/diagnosis/missing-part.ts';
import { addonOf, PART_NAMES } from '../../observe/selectors/installed-parts.ts';
import { listed } from '../../observe/selectors/words.ts';
import { isPart, PART_LABELS } from '../answers/missing-part.ts';
import type { Headline, Moment } from './headline.ts';

/** A command that removes a component starts with ssh or a loop, so its first words don't say what it did. */
export function withRemovalSummary(moment: Moment, headline: Headline): Headline {
  const { world } = moment;
  const { origin } = headline;
  if (origin === undefined || !/\bssh\b/.test(origin.command)) return headline;
  const removals = PART_NAMES.filter((part) => addonOf(world, part) === undefined).flatMap((part) => {
    const hosts = [...world.machines.keys()].filter((host) => missingPart(moment, part, host)?.cause?.at === origin.at);
    return hosts.length === 0 ? [] : `${isPart(part) ? PART_LABELS[part] : `the ${part}`} on ${listed(hosts)}`;
  });
  if (removals.length === 0) return headline;
  return { ...headline, origin: { ...origin, summary: `you removed ${listed(removals)}` } };
}
