import type { Invariant } from './invariant.ts';

const KUBELET = 'system:node:';
const DELETION = /^delete \/api\/v1\/namespaces\/([^/]+)\/pods\/([^/?]+)(?:$|\?)/;
const EVICTION = /^create \/api\/v1\/namespaces\/([^/]+)\/pods\/([^/?]+)\/eviction/;
const KEPT = 10_000;

/** Two pods of a StatefulSet with the same ordinal would write to the same disk. Only a forced deletion can lead to this. */
export const onePodPerName: Invariant = {
  name: 'one pod per name',
  says: 'A Pod starts only after any earlier Pod with the same name has stopped, unless that Pod was force-deleted.',
  subscribesTo: ['host', 'container', 'api.request'],
  create() {
    /** Running containers by pod: id → uid and node. */
    const running = new Map<string, Map<string, { readonly uid: string; readonly node: string }>>();
    /** The last successful deletion of a pod was not by its kubelet. */
    const forced = new Set<string>();
    return (event) => {
      if (event.kind === 'host' && event.state === 'off')
        for (const containers of running.values())
          for (const [id, { node }] of containers) if (node === event.host) containers.delete(id);
      if (event.kind !== 'note') return undefined;
      const { note } = event;
      if (note.type === 'api.request' && note.code < 300) {
        const request = `${note.verb} ${note.path}`;
        const match = DELETION.exec(request) ?? EVICTION.exec(request);
        if (match === null) return undefined;
        const pod = `${match[1] ?? ''}/${match[2] ?? ''}`;
        if (note.user.startsWith(KUBELET)) forced.delete(pod);
        else forced.add(pod);
        if (forced.size > KEPT) forced.delete(forced.values().next().value ?? '');
      }
      if (note.type !== 'container') return undefined;
      const { pod, uid, id, node, state } = note;
      const containers = running.get(pod) ?? new Map<string, { readonly uid: string; readonly node: string }>();
      if (state === 'exited') {
        containers.delete(id);
        if (containers.size === 0) running.delete(pod);
      }
      if (state !== 'running') return undefined;
      const other = [...containers.values()].find((container) => container.uid !== uid);
      running.set(pod, containers.set(id, { uid, node }));
      return other === undefined || forced.has(pod)
        ? undefined
        : `${pod} starts on ${node}, but its predecessor still runs on ${other.node}`;
    };
  },
};
