import { nameIn, PREFIX } from '../store/stored.ts';
import { readyIn, readyOf, serviceOf } from './endpoints.ts';
import { aboutObject, type NoticeRule } from './notice.ts';

export const noEndpoints: NoticeRule = {
  kind: 'no-endpoints',
  severity: 'error',
  label: 'no endpoints',
  prefix: PREFIX.endpointslices,
  watch: (cluster) => ({
    change({ before, after }) {
      if (readyIn(after) > 0 || readyIn(before) === 0) return undefined;
      const service = serviceOf(cluster, before);
      if (service === undefined || readyOf(cluster, service) > 0) return undefined;
      return aboutObject(service, `The Service ${nameIn(service)} has lost its last endpoint.`);
    },
  }),
};
