import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, normalizePath, type Plugin } from 'vite';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { shrink } from '../../lib/shrink.ts';
import { kubernetesTexts } from '../../../scripts/plugins/kubernetes-texts.mjs';
import { nodeGuest } from '../../../scripts/plugins/node-guest.mjs';
import type { Violation } from '../../observe/invariants/index.ts';
import { plantedBugs, type Change, type PlantedBug } from './planted-bugs.ts';
import type * as Bundle from './planted-bundle.testing.ts';
import { scenarioLines, withInputs } from './shrink.ts';

const src = join(import.meta.dirname, '..', '..');
const outDir = mkdtempSync(join(tmpdir(), 'kubarium-bugs-'));

const changes = plantedBugs.flatMap((bug, number) =>
  [bug, ...(bug.where === undefined ? [] : [bug.where])].map((change) => ({ ...change, number })),
);
const switchOn = (bug: PlantedBug) => vi.stubGlobal('plantedBug', plantedBugs.indexOf(bug));

/** Code that runs the change while its bug is switched on, and `otherwise` the rest of the time. */
function behindSwitch(otherwise: string, { find, replace, number }: Change & { number: number }): string {
  const isOn = `globalThis.plantedBug === ${number}`;
  if (find.endsWith(';')) return `if (${isOn}) { ${replace} } else { ${otherwise} }`;
  if (/^\w+: /.test(find)) return `...(${isOn} ? { ${replace} } : { ${otherwise} })`;
  return `(${isOn} ? (${replace}) : (${otherwise}))`;
}

const plantBugs: Plugin = {
  name: 'planted-bugs',
  enforce: 'pre',
  transform: {
    filter: { id: changes.map(({ file }) => `**/${file}`) },
    handler(code, id) {
      const inFile = changes.filter(({ file }) => id === normalizePath(join(src, file)));
      // Several bugs can change the same place.
      for (const place of new Set(inFile.map(({ find }) => find)))
        code = code.replace(place, () => inFile.filter(({ find }) => find === place).reduce(behindSwitch, place));
      return code;
    },
  },
};

let bundle: typeof Bundle;
beforeAll(async () => {
  await build({
    configFile: false,
    root: join(src, '..'),
    logLevel: 'error',
    publicDir: false,
    plugins: [kubernetesTexts(), nodeGuest(), plantBugs],
    build: {
      ssr: join(import.meta.dirname, 'planted-bundle.testing.ts'),
      outDir,
      target: 'node20',
      minify: false,
      rollupOptions: { output: { entryFileNames: 'main.mjs' } },
    },
    ssr: { noExternal: true },
  });
  bundle = await import(/* @vite-ignore */ pathToFileURL(join(outDir, 'main.mjs')).href);
});
afterEach(() => void vi.unstubAllGlobals());
afterAll(() => rmSync(outDir, { recursive: true }));

it('the bundle violates nothing while every bug is switched off @sweep', async () => {
  expect((await bundle.runPlan(bundle.planOf(1, 1))).violations).toEqual([]);
});

describe('a run that fails @sweep', () => {
  it('is shrunk to a few inputs that still fail', { timeout: 300_000 }, async () => {
    const bug =
      plantedBugs.find(({ name }) => name === 'controllers act before they see what they wrote') ??
      expect.fail('no such planted bug');
    switchOn(bug);
    const { planOf, runPlan } = bundle;
    const plan = planOf(1, bug.minutes);
    const fails = async (kept: readonly number[]) =>
      (await runPlan(withInputs(plan, kept))).violations.some(({ invariant }) => invariant === bug.caughtBy);
    const kept = await shrink(plan.inputs.length, fails, 6);
    if (process.env['SHOW_CAUGHT'] !== undefined) console.log(scenarioLines(withInputs(plan, kept)).join('\n'));
    expect(kept.length).toBeLessThan(plan.inputs.length / 4);
    expect(await fails(kept)).toBe(true);
  });
});

async function violationsOf(bug: PlantedBug, seed: number): Promise<readonly Pick<Violation, 'invariant' | 'text'>[]> {
  const { etcdPlanOf, planOf, randomRaft, runEtcdPlan, runPlan } = bundle;
  if (bug.runs === 'etcd') return (await runEtcdPlan(etcdPlanOf(seed, 60 * bug.minutes))).violations;
  if (bug.runs === 'cluster') return (await runPlan(planOf(seed, bug.minutes, bug.faults))).violations;
  const { violations } = randomRaft(seed, bug.changesMembers === true);
  return violations.map(({ property, text }) => ({ invariant: property, text }));
}

/** CI plants one bug in Raft, to show that the random runs can still fail. */
const PLANTED_IN_CI = 'a leader commits entries of earlier terms by counting';
const titleOf = ({ name }: PlantedBug): string => (name === PLANTED_IN_CI ? name : `${name} @sweep`);

describe('a planted bug is caught by random runs:', () => {
  it('the one that CI plants exists', () => expect(plantedBugs.map(titleOf)).toContain(PLANTED_IN_CI));

  it.each(plantedBugs.map((bug) => [titleOf(bug), bug] as const))('%s', { timeout: 300_000 }, async (_, bug) => {
    switchOn(bug);
    const caught = new Map<string, string>();
    const { from = 1 } = bug;
    for (let seed = from; seed < from + bug.seeds && !caught.has(bug.caughtBy); seed++)
      for (const { invariant, text } of await violationsOf(bug, seed)) caught.set(invariant, `seed ${seed}: ${text}`);
    if (process.env['SHOW_CAUGHT'] !== undefined) console.log(bug.name, '→', caught);
    expect([...caught.keys()]).toContain(bug.caughtBy);
  });
});
