import { SECOND } from '../../sim/env.ts';
import { KEYS, read } from '../store/stored.ts';
import { aboutObject, gains, type NoticeRule } from './notice.ts';
import { applicationOf } from './pods.ts';

export const podUnschedulable: NoticeRule = {
  kind: 'pod-unschedulable',
  severity: 'warning',
  label: 'Pending',
  quiet: 10 * SECOND,
  prefix: KEYS.pods,
  watch: () => ({
    change(change) {
      // Addons wait for the first nodes in every boot.
      if (change.key.startsWith(`${KEYS.pods}kube-system/`) || !gains(change, '"reason":"Unschedulable"'))
        return undefined;
      return aboutObject(change.key, `A pod of ${applicationOf(read('pods', change.after))} fits on no node.`);
    },
  }),
};
