import { expect } from 'vitest';
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import type { Pod } from '../../api/types.gen.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import type { Target } from '../../observe/model/target.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import type { Watched } from '../headline/watched.testing.ts';
import { explain, explainWords, type Explanation, type Facts } from './index.ts';
import { shownRows } from './rows.ts';

export function factsOf({ model: { world, history } }: Watched): Facts {
  return { world, history, epoch: DEFAULT_EPOCH };
}

/** Asks in words or about a target, and checks the form that every answer must have. */
export function asked(watched: Watched, about: string | Target, name?: string): Explanation {
  const facts = factsOf(watched);
  const answer = typeof about === 'string' ? explainWords(facts, about) : explain(facts, about, name);
  if (answer === undefined) throw new Error(`the question ${name ?? ''} does not fit`);
  expect(answer.says).not.toMatch(/\w\. [A-Z]|undefined|NaN/);
  expect(shownRows(answer).length + (answer.missing?.length ?? 0)).toBeLessThanOrEqual(7);
  expect(new Set(answer.steps.map(({ key }) => key)).size).toBe(answer.steps.length);
  return answer;
}

/** The rows that the page shows: `wait: the pod tolerates the taint`. */
export function rowTexts(answer: Explanation): string[] {
  return shownRows(answer).map((row) =>
    'step' in row ? `${row.step.by}: ${`${row.step.says.who} ${row.step.says.does}`.trim()}` : '…',
  );
}

export function podsOfApp({ model }: Watched, app: string): Partial<Pod>[] {
  return storedUnder(model.world, PREFIX.pods)
    .filter(({ key }) => key.startsWith(`${PREFIX.pods}default/${app}`))
    .map((stored) => readAs('pods', stored));
}
