import type { Job, Pod } from '../../api/types.gen.ts';
import { RecentMap } from '../../lib/recent-map.ts';
import { PREFIX } from '../store/stored.ts';
import { changesUnder } from './commit.ts';
import { MAX_OBJECTS, type Invariant } from './invariant.ts';
import { LaggingWatches } from './lagging-watches.ts';
import { LateRequests } from './late-requests.ts';

/** The numbers of a Job's pods that succeeded, failed or still run. */
interface Pods {
  readonly active: Set<string>;
  /** Pods that succeeded without being deleted before. */
  readonly succeeded: Set<string>;
}

/** Models manageJob of pkg/controller/job: pods replace only failed and deleted ones. */
export const completionsHold: Invariant = {
  name: 'completions hold',
  says: 'A Job’s active and succeeded Pods together never exceed its completions.',
  subscribesTo: ['fault', 'commit', 'lease', 'belief', 'cause'],
  create(exemptions) {
    const completions = new RecentMap<string, number>(MAX_OBJECTS);
    const pods = new RecentMap<string, Pods>(MAX_OBJECTS);
    const watches = new LaggingWatches(['jobs', 'pods']);
    const late = new LateRequests(['Job']);
    exemptions.push(late, watches);
    return (event, { commit }) => {
      late.fold(event, commit);
      watches.fold(event, commit);
      for (const { key, object, created } of changesUnder(commit, PREFIX.jobs, PREFIX.pods)) {
        if (key.startsWith(PREFIX.jobs) && object !== undefined) {
          const { metadata, spec } = object as Job;
          completions.set(metadata.uid ?? '', spec?.completions ?? Infinity);
        }
        if (!key.startsWith(PREFIX.pods)) continue;
        const pod = object as Pod | undefined;
        const job = pod?.metadata.ownerReferences?.find(({ kind }) => kind === 'Job')?.uid;
        if (pod === undefined) for (const { active } of pods.values()) active.delete(key);
        if (pod === undefined || job === undefined) continue;
        const of = pods.get(job) ?? { active: new Set(), succeeded: new Set() };
        pods.set(job, of);
        const { phase } = pod.status ?? {};
        if (phase === 'Succeeded' && of.active.has(key)) of.succeeded.add(key);
        if (phase === 'Succeeded' || phase === 'Failed' || pod.metadata.deletionTimestamp !== undefined)
          of.active.delete(key);
        else of.active.add(key);
        const most = completions.get(job) ?? Infinity;
        const sum = of.active.size + of.succeeded.size;
        if (created && sum > most && !late.isExempt(job, event.at) && !watches.lagging(event.at))
          return `${key} was created: ${of.succeeded.size} pods have succeeded and ${of.active.size} are active, the Job wants ${most}`;
      }
      return undefined;
    };
  },
};
