import { nameIn, PREFIX } from '../store/stored.ts';
import { aboutObject, gains, type NoticeRule } from './notice.ts';

export const rolloutStuck: NoticeRule = {
  kind: 'rollout-stuck',
  severity: 'error',
  label: 'stuck',
  prefix: PREFIX.deployments,
  watch: () => ({
    change: (change) =>
      gains(change, '"reason":"ProgressDeadlineExceeded"')
        ? aboutObject(change.key, `The rollout of ${nameIn(change.key)} has passed its deadline. Nothing undoes it.`)
        : undefined,
  }),
};
