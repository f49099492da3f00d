import type { VisitRecord } from '../../observe/model/history.ts';
import type { Micros } from '../../sim/env.ts';
import { racesWithStop, noVisitFails } from '../rules.ts';
import type { DrillFailure } from './failure.ts';
import { ReplacementWatch } from './replacement.ts';
import { rolloutSkipReason, planRollouts } from './rollout.ts';
import { hitWorkloads } from './workload-targets.ts';

export const badRolloutFailure: DrillFailure = {
  plan: planRollouts,
  skipReason: rolloutSkipReason,
  async inject(stage, target) {
    const { run } = stage;
    const workloads = hitWorkloads(stage, target);
    // The failure `rollout` judges how pods stop. Here, too few of them stop for a sure verdict.
    const old = new Set(run.view.containers.keys());
    const stops: Micros[] = [];
    run.listen((event) => {
      if (event.kind === 'note' && event.note.type === 'container' && old.has(event.note.id)) stops.push(event.at);
    });
    const isIgnored = (visit: VisitRecord) => racesWithStop(visit, stops);
    const watch = new ReplacementWatch(stage, isIgnored);
    for (const { newVersion } of workloads) if (newVersion) await run.must(newVersion.broken);
    await run.until(() => watch.state() !== 'progressing', Infinity);
    return {
      rule: noVisitFails,
      isIgnored,
      stalls: watch.state() === 'timed-out' ? watch.stallsOf('The rollout', workloads) : [],
    };
  },
};
