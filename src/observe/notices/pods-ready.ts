import { nameIn, PREFIX, readAs } from '../store/stored.ts';
import { isRolledOut } from './deployments.ts';
import { aboutObject, type NoticeRule } from './notice.ts';

/** A Deployment of a user has all of its pods, for the first time or again. */
export const podsReady: NoticeRule = {
  kind: 'pods-ready',
  severity: 'chat',
  label: 'Ready',
  prefix: PREFIX.deployments,
  watch: () => ({
    change({ key, before, after }) {
      if (key.startsWith(`${PREFIX.deployments}kube-system/`)) return undefined;
      const now = readAs('deployments', after);
      const wanted = now.spec?.replicas ?? 0;
      const had = readAs('deployments', before).status?.availableReplicas ?? 0;
      if (had >= wanted || !isRolledOut(now)) return undefined;
      const name = nameIn(key);
      return aboutObject(
        key,
        wanted === 1 ? `The pod of ${name} is Ready.` : `All ${wanted} pods of ${name} are Ready.`,
      );
    },
  }),
};
