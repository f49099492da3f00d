import { isAnswered, MAX_TOTAL_RATE, SLOW_AFTER } from '../../api/visitors.ts';
import { listed } from '../../observe/selectors/words.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import type { DrillWorkload } from '../application/application.ts';
import { visitLines } from '../entries/lines.ts';
import { keepsUp } from '../rules.ts';
import { SPIKE_FACTOR } from '../stage.ts';
import type { DrillFailure } from './failure.ts';

const TIME_TO_SCALE = 3 * MINUTE;
const STEP = 30 * SECOND;
/** A queue that stays below this for a whole step grows too slowly to break the rule. */
const FAST = (SLOW_AFTER * STEP) / (TIME_TO_SCALE + STEP);

export const rushFailure: DrillFailure = {
  plan({ entries, rate }) {
    if (entries.length === 0) return 'No workload receives requests from the drill.';
    if (entries.every(({ needs }) => unknownCosts(needs) !== undefined))
      return 'CPU time per request is unknown. Set request.cpu in a drill file.';
    const size = Math.floor(MAX_TOTAL_RATE / (SPIKE_FACTOR * rate));
    if (entries.length <= size) return [{}];
    // The simulated internet cannot send a spike to so many entries at once.
    const names = entries.map(({ name }) => name);
    return names.flatMap((_, i) => (i % size === 0 ? { entries: names.slice(i, i + size) } : []));
  },
  isUnaffected: (_, { entries }, subject) => 'name' in subject && entries?.includes(String(subject.name)) === false,
  skipReason: ({ needs }) => unknownCosts(needs),
  async inject({ run, entries, rate }) {
    const rushed = entries.filter(({ needs }) => unknownCosts(needs) === undefined);
    const end = run.now + TIME_TO_SCALE + STEP;
    if (rushed.length > 0) await run.must(visitLines(rushed, SPIKE_FACTOR * rate).join(' && '));
    for (let isFast = false; !isFast && run.now < end;) {
      const seen = run.visits.length;
      await run.runFor(STEP);
      const visits = run.visits.slice(seen).filter((visit) => rushed.some(({ url }) => url === visit.url));
      isFast = run.now - run.visitsKnownUntil < FAST && visits.every((visit) => isAnswered(visit) && visit.took < FAST);
    }
    return { rule: keepsUp(TIME_TO_SCALE) };
  },
};

function unknownCosts(workloads: readonly DrillWorkload[]): string | undefined {
  const names = [...new Set(workloads.filter(({ costsKnown }) => !costsKnown).map(({ name }) => name))];
  return names.length === 0
    ? undefined
    : `CPU time per request is unknown for ${listed(names)}. Set it in a drill file.`;
}
