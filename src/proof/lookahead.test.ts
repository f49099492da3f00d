import { expect, it } from 'vitest';
import { MINUTE } from '../sim/env.ts';
import { Lookahead, spareThreads } from './lookahead.ts';

const JOBS = [1, 2, 3, 4, 5, 6];

/** Asks for the square of each job, and returns the jobs that ran in the search's own thread. */
async function ranHere(minutes: number, size: number, inThread = async (job: number) => job * job): Promise<number[]> {
  const here: number[] = [];
  const lookahead = new Lookahead(
    async (job: number, onSecond) => {
      here.push(job);
      onSecond(minutes * MINUTE);
      return job * job;
    },
    spareThreads(size, inThread),
  );
  const ignore = (): void => undefined;
  for (const job of JOBS) expect(await lookahead.run(job, async () => JOBS.slice(job), ignore)).toBe(job * job);
  return here;
}

it('shares the trials with the spare threads once the search has taken a while', async () => {
  expect(await ranHere(5, 0)).toEqual(JOBS);
  expect(await ranHere(5, 1)).toEqual([1, 2, 4, 6]);
  expect(await ranHere(5, 3)).toEqual([1, 2, 6]);
  expect(await ranHere(2, 3)).toEqual([1, 2, 3, 4]);
});

it('runs a trial itself if its thread fails', async () => {
  expect(await ranHere(5, 2, () => Promise.reject(new Error('out of memory')))).toEqual(JOBS);
});
