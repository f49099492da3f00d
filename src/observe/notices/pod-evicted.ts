import { conditionOf } from '../../api/conditions.ts';
import { PREFIX, readAs } from '../store/stored.ts';
import { aboutObject, gains, type NoticeRule } from './notice.ts';
import { applicationOf } from './pods.ts';

const REASONS: Readonly<Record<string, string>> = {
  DeletionByTaintManager: 'it does not tolerate a taint of the node',
  EvictionByEvictionAPI: 'a client asked for it, as a drain does',
  PreemptionByScheduler: 'a more important pod needs its room',
  TerminationByKubelet: 'the kubelet ends it',
  DeletionByPodGC: 'the node is gone',
};

export const podEvicted: NoticeRule = {
  kind: 'pod-evicted',
  severity: 'warning',
  label: 'evicted',
  prefix: PREFIX.pods,
  watch: () => ({
    change(change) {
      if (!gains(change, '"type":"DisruptionTarget"')) return undefined;
      const pod = readAs('pods', change.after);
      const reason = REASONS[conditionOf(pod.status?.conditions, 'DisruptionTarget')?.reason ?? ''];
      const why = reason === undefined ? '' : `: ${reason}`;
      return aboutObject(
        change.key,
        `A pod of ${applicationOf(pod)} is evicted from ${pod.spec?.nodeName ?? ''}${why}.`,
      );
    },
  }),
};
