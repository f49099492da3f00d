import { expect, it } from 'vitest';
import { foldVisit, NO_VISITS } from '../../observe/model/fold-traffic.ts';
import { createHistory } from '../../observe/model/history.ts';
import { push } from '../../observe/model/ring.ts';
import { createWorld } from '../../observe/model/world.ts';
import { SECOND } from '../../sim/env.ts';
import { batchesOf, countText, dotsOf, incidentsOf, totalsOf, unitFor } from './damage.ts';

const ENDINGS = {
  served: { status: 200, took: 1 },
  slow: { status: 200, took: 2 * SECOND },
  rejected: { status: 404, took: 1 },
  failed: { status: 503, took: 1 },
};

function visitors() {
  const [world, history] = [createWorld(), createHistory()];
  return {
    history,
    totals: (urls?: string[]) => totalsOf(world.visits, urls),
    visit(result: keyof typeof ENDINGS, seconds: number[], url = 'shop'): void {
      for (const second of seconds) {
        const head = { at: second * SECOND, cause: `${url} ${second}`, source: 'internet/internet', seq: 0 };
        foldVisit(world, head, { type: 'internet', url, ...ENDINGS[result] });
        push(history.answers, { ...head, url, ...ENDINGS[result] });
      }
    },
    incidents(before = NO_VISITS, urls?: string[]): string[] {
      const batches = batchesOf(history, before, totalsOf(world.visits, urls), urls);
      return incidentsOf(batches).map(({ harm, count, cause }) => `${countText(harm, count)}: ${cause}`);
    },
  };
}

it('keeps each outage apart, with a request that explains it', () => {
  const run = visitors();
  run.visit('failed', [1, 2]);
  run.visit('slow', [3]);
  run.visit('failed', [4]);
  run.visit('served', [5, 6]);
  run.visit('rejected', [7], 'blog');
  run.visit('failed', [60]);
  expect(run.incidents()).toEqual(['3 failed: shop 4', '1 slow: shop 3', '1 got 4xx: blog 7', '1 failed: shop 60']);
  expect(run.incidents(NO_VISITS, ['blog'])).toEqual(['1 got 4xx: blog 7']);
});

it('counts from the moment at which it was emptied', () => {
  const run = visitors();
  run.visit('failed', [1, 2]);
  const emptied = run.totals();
  expect(run.incidents(emptied)).toEqual([]);
  run.visit('failed', [3]);
  expect(run.incidents(emptied)).toEqual(['1 failed: shop 3']);
});

it('still counts requests whose records are gone', () => {
  const run = visitors();
  run.visit('failed', [1, 2, 3]);
  run.history.answers.items.splice(0, 2);
  expect(run.incidents()).toEqual(['2 failed: undefined', '1 failed: shop 3']);
});

it('lets a dot stand for ten or a hundred, and gives even one slow request a dot', () => {
  expect([40, 41, 400, 401].map((failed) => unitFor([failed], 40))).toEqual([1, 10, 10, 100]);
  const run = visitors();
  run.visit('failed', [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  run.visit('slow', [11]);
  run.visit('failed', [12, 13]);
  const dots = dotsOf(batchesOf(run.history, NO_VISITS, run.totals()), 10);
  expect(dots.map(({ harm }) => harm)).toEqual(['failed', 'slow', 'failed']);
});
