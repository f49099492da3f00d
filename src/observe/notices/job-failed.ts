import { conditionOf } from '../../api/conditions.ts';
import { nameIn, PREFIX, readAs } from '../store/stored.ts';
import { aboutObject, type NoticeRule } from './notice.ts';

export const jobFailed: NoticeRule = {
  kind: 'job-failed',
  severity: 'warning',
  label: 'Job failed',
  prefix: PREFIX.jobs,
  watch: () => ({
    change({ key, before, after }) {
      const [was, is] = [before, after].map((job) => conditionOf(readAs('jobs', job).status?.conditions, 'Failed'));
      if (is?.status !== 'True' || was?.status === 'True') return undefined;
      return aboutObject(key, `The Job ${nameIn(key)} has failed. ${is.message ?? is.reason ?? ''}.`);
    },
  }),
};
