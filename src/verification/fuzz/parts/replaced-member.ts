import { SECOND, type Micros } from '../../../sim/env.ts';
import { etcdMachines } from '../../../cluster/topology.ts';
import { oneOf, typed } from '../typing.ts';
import type { Part } from './part.ts';

/** The operator waits until every back-off has ended, so that the other members form a quorum. */
const WAITS: Micros = 330 * SECOND;

/** A flipped bit damages an etcd member's log. Healing cannot repair it, so the operator must replace the member. */
export const replacedMember: Part = {
  name: 'replacement',
  oneIn: 4,
  needs: (topology) => topology.etcd === 'stacked' && topology.controlPlaneNodes && etcdMachines(topology).length >= 3,
  inputs({ random, topology, session, boot, calm }) {
    const { name, ip } = oneOf(random, etcdMachines(topology), { name: '', ip: '' });
    const at = boot + random.below((calm - boot) / SECOND) * SECOND;
    const steps: readonly (readonly [seconds: number, line: string])[] = [
      [0, `etcdctl member remove $(etcdctl member list | grep ${name} | cut -d, -f1)`],
      [5, `ssh ${name} mv /etc/kubernetes/manifests/etcd.yaml /root/`],
      [35, `ssh ${name} rm -rf /var/lib/etcd`],
      [37, `ssh ${name} sed -i s/--initial-cluster-state=new/--initial-cluster-state=existing/ /root/etcd.yaml`],
      [40, `etcdctl member add ${name} --peer-urls=https://${ip}:2380`],
      [45, `ssh ${name} mv /root/etcd.yaml /etc/kubernetes/manifests/`],
    ];
    return [
      { at, kind: 'fault', command: `corrupt ${name}/etcd wal` },
      { at: at + SECOND, kind: 'fault', command: `kill ${name}/etcd` },
      ...steps.flatMap(([seconds, line]) => typed(calm + WAITS + seconds * SECOND, session, line)),
    ];
  },
};
