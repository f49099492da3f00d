import { SECOND } from '../../sim/env.ts';
import { isFromSnapshot } from '../store/snapshot-start.ts';
import { PREFIX, readAs } from '../store/stored.ts';
import { aboutObject, gains, type NoticeRule } from './notice.ts';
import { podText } from './pods.ts';

export const podUnschedulable: NoticeRule = {
  kind: 'pod-unschedulable',
  severity: 'warning',
  label: 'Pending',
  quiet: 10 * SECOND,
  prefix: PREFIX.pods,
  watch: (store) => ({
    change(change) {
      // Addons wait for the first nodes in every boot.
      const isAddon = /^\/registry\/pods\/(kube-system|local-path-storage)\//.test(change.key);
      if (isAddon || !gains(change, '"reason":"Unschedulable"')) return undefined;
      // It was already Pending in the real cluster.
      if (isFromSnapshot(store, store.objects.get(change.key))) return undefined;
      const pod = readAs('pods', change.after);
      return aboutObject(change.key, `${podText(pod)} cannot be scheduled on any node.`);
    },
  }),
};
