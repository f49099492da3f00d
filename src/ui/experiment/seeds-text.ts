import { VARIANT_IDS, type Experiment } from '../../course/experiment/experiment.ts';
import type { Outcome } from '../../course/experiment/play.ts';
import { holds, verdictOf } from '../../course/experiment/score.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { winnersAmong } from './outcome.ts';

const MAX_QUOTED = 60;

/** The first outcome has the page's own seed. `isComplete`: all actions were taken, so the conclusions apply. */
export function seedsText(
  experiment: Pick<Experiment, 'score' | 'actions' | 'conclusions'>,
  outcomes: readonly Outcome[],
  isComplete: boolean,
): string {
  const { actions, conclusions } = experiment;
  const seeds = outcomes.map(({ results }) => results);
  const share = (count: number): string => (count === seeds.length ? `all ${count}` : `${count} of ${seeds.length}`);
  const best = seeds.map((results) => verdictOf(experiment, results, true).winners);
  if (best.every((winners) => winners.length === 0)) return 'The other seeds had nothing to compare.';
  const winners = seeds.map((results, i) => winnersAmong(best[i] ?? [], results));
  const wins = VARIANT_IDS.map((id, i) => ({ id, count: winners.filter((own) => own.includes(i)).length }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
  const [first, ...others] = wins;
  const parts = [
    first
      ? `${first.id} did best on ${share(first.count)} seeds`
      : `No cluster did best on any of ${seeds.length} seeds`,
    ...others.map(({ id, count }) => `${id} on ${share(count)}`),
    ...(isComplete ? conclusions : []).map((conclusion, i) => {
      const name = conclusions.length === 1 ? 'the conclusion' : `conclusion ${i + 1}`;
      return `${name} held on ${share(seeds.filter((results) => holds(conclusion, results)).length)}`;
    }),
  ];
  // Without an action, the clock may run on after the seeds have ended.
  const length = actions.length === 0 ? ` Each ran until ${duration(outcomes[0]?.until ?? 0)}.` : '';
  return `${listed(parts, Infinity)}.${length}${mishapText(outcomes)}`;
}

function mishapText([own, ...others]: readonly Outcome[]): string {
  const newIn = ({ mishaps }: Outcome): string[] =>
    mishaps.flatMap((failed, i) => failed.filter((what) => !own?.mishaps[i]?.includes(what)));
  const [what] = others.flatMap(newIn);
  if (what === undefined) return '';
  const count = others.filter((outcome) => newIn(outcome).includes(what)).length;
  const quoted = what.length > MAX_QUOTED ? `${what.slice(0, MAX_QUOTED)}…` : what;
  return ` “${quoted}” could not be repeated on ${counted(count, 'seed')}, so the ranges may mislead.`;
}
