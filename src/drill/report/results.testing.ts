import { FAILURE_NAMES, withoutVerdict, type DrillCell, type DrillResult, type DrillWarning } from '../result.ts';

const PLACE = { file: 'k8s/web.yaml', line: 7 };
const PASSED: DrillCell = {
  ...PLACE,
  workload: 'web',
  failure: 'drain',
  status: 'passed',
  outcome: 'Fine.',
  seconds: 12,
  severity: 0,
  findings: [],
};

export const WARNING: DrillWarning = { ...PLACE, id: 'grace', object: 'Deployment web', text: 'It sleeps too long.' };
export const CHART = { ...PLACE, object: 'HelmRelease cart', text: 'Render it first.' };

/** Cells that don't name their failure get one by their position. */
export function resultWith(given: readonly Partial<DrillCell>[], rest: Partial<DrillResult> = {}): DrillResult {
  const all = given.map((cell, i) => ({ ...PASSED, failure: FAILURE_NAMES[i] ?? 'drain', ...cell }));
  const { obstacle: _, ...empty } = withoutVerdict('');
  return {
    ...empty,
    name: 'shop',
    workloads: [...new Set(all.map(({ workload }) => workload))].map((id) => ({
      ...PLACE,
      id,
      kind: 'Deployment',
      namespace: 'default',
      name: id,
    })),
    failures: FAILURE_NAMES.flatMap((name) => {
      const cells = all.filter(({ failure }) => failure === name);
      const [first] = cells;
      return first ? { ...first, name, cells, survived: first.status === 'passed', entries: [], proposals: [] } : [];
    }),
    ...rest,
  };
}
