import type { Invariant } from './invariant.ts';

/** Checks the addresses of every node's range. Pods of the host network share their machine's address. */
export const oneAddressPerPod: Invariant = {
  name: 'one address per pod',
  says: 'Two running Pods never share an IP address, unless they use the host network.',
  subscribesTo: ['host', 'process', 'pod.sandbox'],
  create() {
    const owners = new Map<string, { readonly uid: string; readonly node: string; readonly pod: string }>();
    const addresses = new Map<string, string>();
    const machines = new Set<string>();
    return (event) => {
      // Services of the machine have no parent and use its own address.
      if (event.kind === 'process' && event.state === 'started' && event.parent === undefined) machines.add(event.ip);
      if (event.kind === 'host' && event.state === 'off')
        for (const [ip, { node, uid }] of owners)
          if (node === event.host) {
            owners.delete(ip);
            addresses.delete(uid);
          }
      if (event.kind !== 'note' || event.note.type !== 'pod.sandbox') return undefined;
      const { uid, pod, node, state } = event.note;
      const ip = event.note.ip ?? addresses.get(uid) ?? '';
      if (ip === '' || machines.has(ip)) return undefined;
      const owner = owners.get(ip);
      if (state === 'gone') {
        if (owner?.uid === uid) owners.delete(ip);
        addresses.delete(uid);
        return undefined;
      }
      owners.set(ip, { uid, node, pod });
      addresses.set(uid, ip);
      return owner !== undefined && owner.uid !== uid
        ? `${ip} belongs to ${owner.pod} on ${owner.node} and to ${pod} on ${node}`
        : undefined;
    };
  },
};
