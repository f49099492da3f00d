import { KEYS, read } from '../store/stored.ts';
import { aboutObject, type NoticeRule } from './notice.ts';

export const autoscaled: NoticeRule = {
  kind: 'autoscaled',
  severity: 'note',
  label: 'scaled',
  prefix: KEYS.autoscalers,
  watch: () => ({
    change({ key, before, after }) {
      const { spec, status } = read('autoscalers', after);
      if (status?.lastScaleTime === undefined) return undefined;
      if (status.lastScaleTime === read('autoscalers', before).status?.lastScaleTime) return undefined;
      const { currentReplicas: from = 0, desiredReplicas: to = 0 } = status;
      const name = spec?.scaleTargetRef.name ?? '';
      const pods = to === 1 ? '1 pod' : `${to} pods`;
      return aboutObject(key, `The autoscaler scales ${name} ${to > from ? 'up' : 'down'} from ${from} to ${pods}.`);
    },
  }),
};
