import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { afterAll, describe, expect, it } from 'vitest';
import { shrink } from '../../lib/shrink.ts';
import { kubernetesTexts } from '../../../scripts/plugins/kubernetes-texts.mjs';
import { nodeGuest } from '../../../scripts/plugins/node-guest.mjs';
import type * as RandomRaft from '../../control-plane/etcd/raft/random-raft.testing.ts';
import type { Violation } from '../../observe/invariants/index.ts';
import type * as RandomRun from './random-run.ts';
import { plantedBugs, type Change, type PlantedBug } from './planted-bugs.ts';
import { scenarioLines, withInputs } from './shrink.ts';

const src = join(import.meta.dirname, '..', '..');
const directory = mkdtempSync(join(tmpdir(), 'kubarium-bugs-'));
afterAll(() => rmSync(directory, { recursive: true }));

const RUNS = join(import.meta.dirname, 'random-run.ts');
const RAFT_RUNS = join(src, 'control-plane', 'etcd', 'raft', 'random-raft.testing.ts');

/** Bundles random runs with changes of the product and returns the bundle's address. */
async function bundleWith(changes: readonly Change[], number: number, ssr: string): Promise<string> {
  const outDir = join(directory, String(number));
  await build({
    configFile: false,
    root: join(src, '..'),
    logLevel: 'error',
    publicDir: false,
    plugins: [
      kubernetesTexts(),
      nodeGuest(),
      {
        name: 'planted-bug',
        enforce: 'pre',
        transform: {
          filter: { id: changes.map(({ file }) => `**/${file}`) },
          handler: (code, id) =>
            changes
              .filter(({ file }) => id === join(src, file))
              .reduce<string | undefined>(
                (text, { find, replace }) => (text ?? code).replace(find, () => replace),
                undefined,
              ),
        },
      },
    ],
    build: {
      ssr,
      outDir,
      target: 'node20',
      minify: false,
      rollupOptions: { output: { entryFileNames: 'main.mjs' } },
    },
    ssr: { noExternal: true },
  });
  return pathToFileURL(join(outDir, 'main.mjs')).href;
}

async function runsWith(changes: readonly Change[], number: number): Promise<typeof RandomRun> {
  return import(/* @vite-ignore */ await bundleWith(changes, number, RUNS));
}

async function raftWith(changes: readonly Change[], number: number): Promise<typeof RandomRaft> {
  return import(/* @vite-ignore */ await bundleWith(changes, number, RAFT_RUNS));
}

describe('a run that fails', () => {
  it('is shrunk to a few inputs that still fail', { timeout: 300_000 }, async () => {
    const number = plantedBugs.findIndex(({ name }) => name === 'controllers act before they see what they wrote');
    const { where, ...bug } = plantedBugs[number] ?? expect.fail('no such planted bug');
    const { planOf, runPlan } = await runsWith(where === undefined ? [bug] : [bug, where], plantedBugs.length);
    const plan = planOf(1, bug.minutes);
    const fails = async (kept: readonly number[]) =>
      (await runPlan(withInputs(plan, kept))).violations.some(({ invariant }) => invariant === bug.caughtBy);
    const kept = await shrink(plan.inputs.length, fails, 6);
    if (process.env['SHOW_CAUGHT'] !== undefined) console.log(scenarioLines(withInputs(plan, kept)).join('\n'));
    expect(kept.length).toBeLessThan(plan.inputs.length / 4);
    expect(await fails(kept)).toBe(true);
  });
});

type Found = Pick<Violation, 'invariant' | 'text'>;
type Runner = (seed: number) => Promise<readonly Found[]>;

/** Runs one seed with the bug and returns the violations that it shows. */
async function runnerOf(bug: PlantedBug & { readonly number: number }, changes: readonly Change[]): Promise<Runner> {
  if (bug.runs === 'raft') {
    const { randomRaft } = await raftWith(changes, bug.number);
    return (seed) =>
      Promise.resolve(
        randomRaft(seed, bug.changesMembers === true).violations.map(({ property, text }) => ({
          invariant: property,
          text,
        })),
      );
  }
  const { etcdPlanOf, planOf, runEtcdPlan, runPlan } = await runsWith(changes, bug.number);
  return async (seed) => {
    const { violations } =
      bug.runs === 'etcd'
        ? await runEtcdPlan(etcdPlanOf(seed, 60 * bug.minutes))
        : await runPlan(planOf(seed, bug.minutes, bug.faults));
    return violations;
  };
}

describe('a planted bug is caught by random runs:', () => {
  it.each(plantedBugs.map((bug, number) => [bug.name, { ...bug, number }] as const))(
    '%s',
    { timeout: 300_000 },
    async (_, bug) => {
      const changes = [bug, ...(bug.where === undefined ? [] : [bug.where])];
      const run = await runnerOf(bug, changes);
      const caught = new Map<string, string>();
      const { from = 1 } = bug;
      for (let seed = from; seed < from + bug.seeds && !caught.has(bug.caughtBy); seed++)
        for (const { invariant, text } of await run(seed)) caught.set(invariant, `seed ${seed}: ${text}`);
      if (process.env['SHOW_CAUGHT'] !== undefined) console.log(bug.name, '→', caught);
      expect([...caught.keys()]).toContain(bug.caughtBy);
    },
  );
});
