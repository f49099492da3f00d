import { expect, it } from 'vitest';
import { deploymentWith, yamlStream } from '../application/manifests.testing.ts';
import type { WorkloadFact } from '../causes/finding.ts';
import {
  FAILURE_NAMES,
  withoutVerdict,
  type DrillCell,
  type DrillInput,
  type DrillResult,
  type FailureName,
} from '../result.ts';
import { drillStatus } from '../status.ts';
import { fixDrill } from './fix.ts';

type Problem = WorkloadFact & { readonly culprit?: string; readonly accepted?: boolean };
/** Stands in for the cluster. `has` searches the workload's manifest. */
type Rules = (has: (text: string) => boolean, name: string) => Partial<Record<FailureName, Problem | false>>;

const rowOf = (name: string) => ({
  id: name,
  name,
  kind: 'Deployment',
  namespace: 'default',
  file: `${name}.yaml`,
  line: 1,
});

async function fix(rules: Rules, names = ['web'], options: Pick<DrillInput, 'only'> = {}) {
  const workloads = names.map(rowOf);
  const inputs = new Map<DrillResult, DrillInput>();
  async function drill(input: DrillInput): Promise<DrillResult> {
    const failures = (input.only ?? FAILURE_NAMES).map((failure) => {
      const cells = workloads.map(({ name, file, line }): DrillCell => {
        const has = (text: string) => input.files[file]?.includes(text) ?? false;
        const problem = rules(has, name)[failure];
        const cell = { workload: name, failure, file, line, outcome: 'Outcome.', seconds: 1, severity: 0 };
        if (!problem) return { ...cell, status: 'passed', findings: [] };
        const finding = { ...problem, workload: rowOf(problem.culprit ?? name), pods: has('replicas') ? 2 : 1 };
        return { ...cell, status: problem.accepted ? 'accepted' : 'failed', findings: [finding] };
      });
      return { name: failure, cells, survived: null, outcome: '', entries: [], proposals: [] };
    });
    const { obstacle, ...head } = withoutVerdict('Too large.');
    const starts = !input.files['huge.yaml']?.includes('replicas');
    const result = starts ? { ...head, workloads, failures } : { ...head, ...(obstacle && { obstacle }) };
    inputs.set(result, input);
    return result;
  }
  const manifestOf = (name: string) =>
    yamlStream(deploymentWith(name, { image: name, ports: [{ containerPort: 80 }] }));
  const files = Object.fromEntries(workloads.map(({ name, file }) => [file, manifestOf(name)]));
  const result = await fixDrill({ files, ...options }, drill);
  expect(inputs.get(result.after)).toEqual({ files: { ...files, ...result.files }, ...options });
  return {
    ...result,
    titles: result.changes.map(({ title }) => title),
    reasons: result.unfixed.map(({ reason }) => reason),
    runs: [...inputs.keys()].flatMap(({ failures }) => failures).length,
  };
}

const CRASHED = { kind: 'crashed' } as const;
const EVICTED = { kind: 'evicted' } as const;
const UNREADY = { kind: 'unready' } as const;

it('repeats until the cell passes, and drops what was not needed', async () => {
  const { titles, after, changes } = await fix((has) => ({ drain: !(has('replicas') && has('Budget')) && EVICTED }));
  expect(titles).toEqual(['more replicas', 'a PodDisruptionBudget']);
  expect(changes[0]?.caution).toMatch(/^It has run as a single Pod.*\.$/);
  expect(drillStatus(after)).toBe('passed');
});

it('needs no more runs for three workloads than for one', async () => {
  const rules: Rules = (has) => ({ drain: !(has('replicas') && has('preStop')) && EVICTED });
  const [one, three] = [await fix(rules), await fix(rules, ['a', 'b', 'c'])];
  expect([three.changes.length, three.runs]).toEqual([6, one.runs]);
  expect(one.runs).toBeLessThan(4 * FAILURE_NAMES.length);
});

it('keeps a change that only a cell without a remedy needs', async () => {
  const { titles } = await fix((has) => ({ drain: !has('replicas') && EVICTED, rollout: !has('preStop') && UNREADY }));
  expect(titles).toEqual(['more replicas', 'a preStop sleep']);
});

it.each([{}, { only: ['crash'] as const }])('drops only the change that does harm, with %j', async (options) => {
  const rules: Rules = (has, name) => ({
    crash: !has('replicas') && CRASHED,
    zone: name === 'b' && has('replicas') && UNREADY,
  });
  const { files, reasons } = await fix(rules, ['a', 'b', 'c'], options);
  expect(Object.keys(files)).toEqual(['a.yaml', 'c.yaml']);
  expect(reasons).toEqual(['The drill tried more replicas for b, but zone got worse for b. Outcome.']);
});

it('does not blame a change for a failure outside `only` that failed before', async () => {
  const { titles } = await fix((has) => ({ crash: !has('replicas') && CRASHED, drain: EVICTED }), ['web'], {
    only: ['crash'],
  });
  expect(titles).toEqual(['more replicas']);
});

it('keeps a change whose harm another change removes', async () => {
  const { titles } = await fix((has) => ({
    crash: !has('replicas') && CRASHED,
    rollout: has('replicas') && !has('maxSurge') && { kind: 'not-created' },
  }));
  expect(titles).toEqual(['more replicas', 'a rollout without surge Pods']);
});

it('leaves an accepted weakness alone, even for a caller', async () => {
  const { patch, reasons } = await fix(
    (_, name) => ({ crash: { ...CRASHED, culprit: 'cache', accepted: name === 'cache' } }),
    ['web', 'cache'],
  );
  expect([patch, reasons]).toEqual(['', ['It depends on cache, whose weakness the drill file accepts.']]);
});

it.each([
  ['web', CRASHED, 'It still failed with more replicas.'],
  ['web', UNREADY, 'knows no remedy'],
  ['redis', CRASHED, 'seems to store data'],
  ['huge', CRASHED, 'did not start. Too large.'],
])('changes nothing for %s with %j, and says why', async (name, crash, reason) => {
  const { before, after, reasons } = await fix(() => ({ crash }), [name]);
  expect(after).toBe(before);
  expect(reasons).toEqual([expect.stringContaining(reason)]);
});
