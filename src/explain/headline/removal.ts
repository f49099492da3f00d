import { manifestPath } from '../../api/node-paths.ts';
import { hasFailed } from '../../observe/diagnosis/blame.ts';
import { diagnoseProgram } from '../../observe/diagnosis/machine.ts';
import { missingPart } from '../../observe/diagnosis/missing-part.ts';
import { processOf } from '../../observe/model/leaders.ts';
import { setupFile } from '../../observe/model/setup-files.ts';
import type { Cause } from '../../observe/model/world.ts';
import { addonOf, PART_NAMES, type PartName } from '../../observe/selectors/installed-parts.ts';
import { listed } from '../../observe/selectors/words.ts';
import { isPart, PART_LABELS } from '../answers/missing-part.ts';
import type { Headline, Moment } from './headline.ts';

/** A command that removes a component starts with ssh or a loop, so its first words don't say what it did. */
export function withRemovalSummary(moment: Moment, headline: Headline): Headline {
  const { world } = moment;
  const { origin } = headline;
  if (origin === undefined || !/\bssh\b/.test(origin.command)) return headline;
  const removals = PART_NAMES.filter((part) => addonOf(world, part) === undefined).flatMap((part) => {
    const hosts = [...world.machines.keys()].filter((host) =>
      removalCauses(moment, part, host).some((cause) => cause?.at === origin.at),
    );
    return hosts.length === 0 ? [] : `${isPart(part) ? PART_LABELS[part] : `the ${part}`} on ${listed(hosts)}`;
  });
  if (removals.length === 0) return headline;
  return { ...headline, origin: { ...origin, summary: `you removed ${listed(removals)}` } };
}

/** A static Pod stays down for a moment after its manifest is back, and its removal is still the reason. */
function removalCauses(moment: Moment, part: PartName, host: string): readonly (Cause | undefined)[] {
  const process = processOf(moment.world, host, part);
  const manifest = setupFile(moment.world, host, manifestPath(part));
  const isReturning =
    process?.state === 'exited' && !hasFailed(process) && manifest?.exists && manifest.since > process.since;
  return isReturning ? (diagnoseProgram(moment, host, part)?.causes ?? []) : [missingPart(moment, part, host)?.cause];
}
