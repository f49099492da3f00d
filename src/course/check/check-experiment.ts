// Takes an experiment's actions on several seeds, and reports the conclusions that don't hold.
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { spanText } from '../../observe/queries/value.ts';
import { counted } from '../../observe/selectors/words.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { SCORES, VARIANT_IDS, type Experiment, type Score } from '../experiment/experiment.ts';
import { parseExperiment } from '../experiment/parse.ts';
import type { Outcome, Play } from '../experiment/play.ts';
import { playOut, setUp } from '../experiment/runner.ts';
import { holds, isTrue, rangeOf, SCORE_RULES, scoreOf, verdictOf } from '../experiment/score.ts';
import type { Mistake } from '../lesson.ts';
import type { CheckOptions, Report } from '../report.ts';

const SEEDS = 10;
/** The share of seeds on which a conclusion must hold. */
const MIN_SHARE = 0.9;
const MAX_CLASS_TIME = 3 * MINUTE;

export async function checkExperiment(
  text: string,
  { seeds = SEEDS, listener }: CheckOptions & { readonly listener?: (text: string) => void } = {},
  onProgress?: (doing: string) => void,
): Promise<Report> {
  const { experiment, mistakes } = parseExperiment(text);
  if (experiment === undefined) return { mistakes, measured: [] };
  const first = experiment.lesson?.seed ?? 1;
  const play: Play = { source: { kind: 'file', text }, seed: first, epoch: DEFAULT_EPOCH, moves: [], duration: 0 };
  const outcomes: Outcome[] = [];
  const measured: string[] = [];
  for (let seed = first; seed < first + seeds; seed++) {
    onProgress?.(`Seed ${outcomes.length + 1} of ${seeds}`);
    const outcome = await playOut(await setUp(play, seed, listener && narrator(listener)), play);
    const errors = errorsOf(experiment, outcome);
    measured.push(...figuresOf(experiment, outcome).map((line) => `seed ${seed}: ${line}`));
    const prefix = seed === first ? '' : `seed ${seed}: `;
    if (errors.length > 0)
      return { mistakes: errors.map(({ line, message }) => ({ line, message: prefix + message })), measured };
    outcomes.push(outcome);
  }
  const summary = summaryOf(experiment, outcomes);
  return { mistakes: summary.mistakes, measured: [...summary.measured, ...measured] };
}

const narrator = (listener: (text: string) => void) => (event: TraceEvent, variant: number) => {
  const tell = (text: string): void => listener(`${VARIANT_IDS[variant]} [${(event.at / SECOND).toFixed(1)}s] ${text}`);
  if (event.kind === 'fault') tell(`${event.state}: ${event.command}`);
  if (event.kind === 'note' && event.note.type === 'command.end')
    tell(`$ ${event.note.line}   (exit code ${event.note.status})`);
};

function errorsOf({ variants, score, actions }: Experiment, { errors, hashes, results }: Outcome): Mistake[] {
  return variants.flatMap(({ line = 1 }, i) => {
    const [twin, measures] = [hashes.indexOf(hashes[i] ?? ''), results[i]];
    const own = [...(errors[i] ?? [])];
    if (own.length === 0 && twin < i) own.push({ line, message: `it is the same as variant ${VARIANT_IDS[twin]}` });
    if (own.length === 0 && actions.length > 0 && measures && scoreOf(score, measures).value === undefined)
      own.push({ line, message: 'it got no requests, so add "visit URL every 250ms" to the setup' });
    return own.map((error) => ({ ...error, message: `variant ${VARIANT_IDS[i]}: ${error.message}` }));
  });
}

function figuresOf(experiment: Experiment, { results }: Outcome): string[] {
  const lines = results.flatMap((measures, i) => {
    if (measures === undefined) return [];
    const figures = SCORES.map((score) => `${score} ${scoreOf(score, measures).figure}`);
    return `${VARIANT_IDS[i]}: ${counted(measures.visits, 'request')}, ${figures.join(', ')}`;
  });
  return [...lines, verdictOf(experiment, results, true).text];
}

function summaryOf({ variants, score, speed, conclusions }: Experiment, outcomes: readonly Outcome[]): Report {
  const seeds = outcomes.map(({ results }) => results);
  const range = (of: Score, variant: number): string => rangeOf(of, variant, seeds) ?? 'unknown';
  const measured = variants.map(
    ({ name }, i) => `${SCORE_RULES[score].name} in ${VARIANT_IDS[i]} (${name}): ${range(score, i)}`,
  );
  const mistakes: Mistake[] = [];
  const share = (count: number): string => `holds on ${count} of ${counted(seeds.length, 'seed')}`;
  for (const conclusion of conclusions) {
    const count = seeds.filter((results) => holds(conclusion, results)).length;
    measured.push(`The conclusion on line ${conclusion.line} ${share(count)}`);
    if (count >= MIN_SHARE * seeds.length) continue;
    for (const claim of conclusion.claims) {
      const own = seeds.filter((results) => isTrue(claim, results)).length;
      const terms = [claim.left.of, claim.right.of].flatMap((of) =>
        of ? `; ${VARIANT_IDS[of.variant]}.${of.score} is ${range(of.score, of.variant)}` : [],
      );
      if (own < seeds.length)
        mistakes.push({ line: claim.line, message: `"${claim.text}" ${share(own)}${terms.join('')}` });
    }
  }
  const time = Math.max(...outcomes.map(({ duration }) => duration)) / speed;
  const advice = time > MAX_CLASS_TIME ? '. That is long for a class, so raise "speed" or shorten them' : '';
  return { mistakes, measured: [...measured, `The actions take ${spanText(time)} at ${speed}×${advice}`] };
}
