// Single rows. `npm run drills` runs all of them.
import { expect, it } from 'vitest';
import { findingsOf } from '../../drill/causes/findings.ts';
import { findingText } from '../../drill/causes/text.ts';
import { drillInThisThread } from '../../drill/in-thread.ts';
import { FAILURE_NAMES, type DrillFiles, type FailureName } from '../../drill/result.ts';
import { drillStatus } from '../../drill/status.ts';
import { runJob } from '../../drill/job.ts';
import { shopFiles } from '../../drill/shop.testing.ts';
import { RunObserver } from '../../observe/model/observer.ts';
import { surprisesIn } from './check.ts';
import { NEEDS_API_SERVER, SOUND_FILES, WEAKNESSES, type Weakness } from './weaknesses.ts';

/** The passing drill uses the failed one's proposal, unless `fixedFiles` is given. */
const CASES: Record<FailureName, { weakness: Weakness; fixedFiles?: DrillFiles; whyItPasses?: string }> = {
  drain: { weakness: WEAKNESSES['strict-budget'] },
  rollout: { weakness: WEAKNESSES['no-prestop'] },
  'bad-rollout': { weakness: WEAKNESSES['no-readiness-probe'], whyItPasses: 'No new Pod became Ready' },
  crash: { weakness: WEAKNESSES['one-replica'] },
  machine: { weakness: WEAKNESSES['one-machine'], whyItPasses: 'to detect an unreachable node' },
  zone: { weakness: WEAKNESSES['no-zone-spreading'] },
  'control-plane': { weakness: NEEDS_API_SERVER, fixedFiles: SOUND_FILES },
  // Cheap requests let the passing run end early.
  rush: { weakness: WEAKNESSES['low-maximum'], fixedFiles: SOUND_FILES },
};

it.each(FAILURE_NAMES)(
  '%s fails a weak application and passes it once it is fixed @sweep',
  { timeout: 240_000 },
  async (failure) => {
    const { weakness, fixedFiles, whyItPasses = '' } = CASES[failure];
    const weak = await drillInThisThread({ files: weakness.files, only: [failure] });
    expect(surprisesIn(weak, weakness.fails)).toEqual([]);
    expect(drillStatus(weak)).toBe('failed');

    const changed = fixedFiles ?? weak.failures[0]?.proposals[0]?.files;
    const fixed = await drillInThisThread({ files: { ...weakness.files, ...changed }, only: [failure] });
    expect(drillStatus(fixed)).toBe('passed');
    expect(fixed.failures[0]?.cause ?? '').toContain(whyItPasses);
  },
);

it('follows a call to the tier that failed', async () => {
  const files = {
    ...shopFiles({ spec: { replicas: 2 } }),
    ...shopFiles({ name: 'stock', spec: { replicas: 1 } }),
    'drill.yaml': 'format: kubarium-drill/1\nimages: [{ image: registry.example.com/shop, calls: [http://stock/] }]',
  };
  const { verdict } = await runJob({ input: { files }, failure: 'drain' });
  const { findings = [] } = verdict?.entries.find(({ name }) => name.includes('shop')) ?? {};
  expect(findings.map((one) => findingText(one, true))).toEqual([
    'The only stock Pod was evicted before a new one was Ready.',
    expect.stringContaining('stock Pods stopped while still receiving requests'),
  ]);
});

it('says that a cause without records is unknown', () => {
  const visits = [{ at: 2, took: 1, url: 'http://shop/', status: 500 }];
  const findings = findingsOf(new RunObserver(), { failure: 'drain', from: 0, visits, workloads: [], survived: false });
  expect(findings.map((one) => findingText(one, false))).toEqual(['The cause is unknown.']);
});
