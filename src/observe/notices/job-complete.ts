import { nameIn, PREFIX } from '../store/stored.ts';
import { aboutObject, gains, type NoticeRule } from './notice.ts';

export const jobComplete: NoticeRule = {
  kind: 'job-complete',
  severity: 'note',
  label: 'Job done',
  prefix: PREFIX.jobs,
  watch: () => ({
    change: (change) =>
      gains(change, '"completionTime":')
        ? aboutObject(change.key, `The Job ${nameIn(change.key)} is complete.`)
        : undefined,
  }),
};
