import { isPodReady } from '../../api/pods.ts';
import type { Pod } from '../../api/types.gen.ts';
import { namesOf } from '../../cluster/topology.ts';
import { drainCommand } from '../../contracts/drain-command.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { SECOND } from '../../sim/env.ts';
import { noVisitFails } from '../rules.ts';
import { ownsPod, workloadPods } from '../workload-pods.ts';
import type { DrillFailure, DrillStall } from './failure.ts';
import { delayEndpoints, ReplacementWatch } from './replacement.ts';

/** An upgrade does not wait for slow pods. Only a budget makes it wait. */
const MAX_NODE_DOWNTIME = 30 * SECOND;

export const drainFailure: DrillFailure = {
  plan: () => [{ label: 'as in an upgrade' }],
  prepare: delayEndpoints,
  async inject(stage) {
    const { run, machines } = stage;
    const workloads = stage.workloads.filter(({ kind }) => kind !== 'DaemonSet');
    const podsOn = (name: string) =>
      run.view
        .list<Pod>(PREFIX.pods)
        .filter(({ metadata, spec }) => spec.nodeName === name && metadata.ownerReferences?.[0]?.kind !== 'DaemonSet');
    const watch = new ReplacementWatch(stage);
    const stalls: DrillStall[] = [];
    // The empty machines count as upgraded first. So they give the application no lucky pause.
    for (const name of namesOf(machines).filter((one) => podsOn(one).length > 0)) {
      watch.resetProgressTimer();
      if (!(await watch.follow(`${drainCommand(name)} --force`))) {
        const left = workloads.filter((workload) => podsOn(name).some((pod) => ownsPod(workload, pod)));
        stalls.push(...watch.stallsOf(`The drain of ${name}`, left.length > 0 ? left : stage.workloads));
        if (workloads.every((workload) => stalls.some((stall) => stall.workloads.includes(workload)))) break;
      }
      await run.runFor(SECOND);
      await run.until(() => workloadPods(run, workloads).every(isPodReady), MAX_NODE_DOWNTIME - SECOND);
      await run.must(`kubectl uncordon ${name}`);
      if (watch.state() === 'failed') break;
    }
    await watch.finish();
    return { rule: noVisitFails, stalls };
  },
};
