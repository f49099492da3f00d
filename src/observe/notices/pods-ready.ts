import { KEYS, nameIn, read } from '../store/stored.ts';
import { isRolledOut } from './deployments.ts';
import { aboutObject, type NoticeRule } from './notice.ts';

/** A Deployment of a user has all of its pods, for the first time or again. */
export const podsReady: NoticeRule = {
  kind: 'pods-ready',
  severity: 'chat',
  label: 'Ready',
  prefix: KEYS.deployments,
  watch: () => ({
    change({ key, before, after }) {
      if (key.startsWith(`${KEYS.deployments}kube-system/`)) return undefined;
      const now = read('deployments', after);
      const wanted = now.spec?.replicas ?? 0;
      const had = read('deployments', before).status?.availableReplicas ?? 0;
      if (had >= wanted || !isRolledOut(now)) return undefined;
      const name = nameIn(key);
      return aboutObject(
        key,
        wanted === 1 ? `The pod of ${name} is Ready.` : `All ${wanted} pods of ${name} are Ready.`,
      );
    },
  }),
};
