import { nameIn, PREFIX, readAs } from '../store/stored.ts';
import { readyIn, readyOf, serviceOf } from './endpoints.ts';
import { aboutObject, type NoticeRule } from './notice.ts';

export const endpointsBack: NoticeRule = {
  kind: 'endpoints-back',
  severity: 'note',
  label: 'endpoints',
  prefix: PREFIX.endpointslices,
  watch(cluster) {
    /** The uids of Services that have had an endpoint. */
    const served = new Set<string>();
    return {
      change({ before, after }) {
        if (readyIn(before) > 0 || readyIn(after) === 0) return undefined;
        const service = serviceOf(cluster, after);
        if (service === undefined || readyOf(cluster, service) > readyIn(after)) return undefined;
        const uid = readAs('services', cluster.objects.get(service)).metadata?.uid ?? '';
        if (served.has(uid)) return aboutObject(service, `The Service ${nameIn(service)} has endpoints again.`);
        served.add(uid);
        return undefined;
      },
    };
  },
};
