import { KEYS, nameIn, read } from '../store/stored.ts';
import { aboutObject, type NoticeRule } from './notice.ts';

export const jobStarted: NoticeRule = {
  kind: 'job-started',
  severity: 'chat',
  label: 'Job starts',
  prefix: KEYS.jobs,
  watch: () => ({
    change({ key, before, after }) {
      if (before !== undefined) return undefined;
      const owner = read('jobs', after).metadata?.ownerReferences?.find(({ kind }) => kind === 'CronJob');
      return owner && aboutObject(key, `The CronJob ${owner.name} starts the Job ${nameIn(key)}.`);
    },
  }),
};
