import type { Observed } from '../model/writes.ts';
import { SECOND } from '../../sim/env.ts';
import type { Cause } from '../model/world.ts';
import { causesOfQuorumLoss, blamedForMember, inOrder } from './blame.ts';
import { wordsOf } from './evidence.ts';
import { etcdObstacle, processObstacle, type Hindrance } from './obstacle.ts';
import { votersOf } from './reach.ts';

/** A leader notices within this time that it has lost its majority. */
const MAX_ELECTION_TIMEOUT = 2 * SECOND;

/** Why etcd commits nothing. Undefined: it has a leader with a majority. */
export function diagnoseEtcd(records: Observed): Hindrance | undefined {
  const { world, history } = records;
  const { now } = world;
  const obstacle = etcdObstacle(world);
  if (obstacle === undefined) return undefined;
  const voters = votersOf(world);
  if (obstacle.kind === 'no-quorum') {
    const stopped = voters.filter((host) => processObstacle(world, host, 'etcd') !== undefined);
    const of = (host: string): Cause[] => blamedForMember(records, host, now, now);
    // Either the stopped members explain it alone, or links between the others are cut, too.
    const causes = causesOfQuorumLoss(
      stopped.flatMap((host) => of(host).slice(-1)),
      voters.length,
    );
    const isCut = voters.length - stopped.length >= obstacle.quorum.needed;
    return { ...obstacle, causes: isCut ? inOrder(voters.flatMap(of)) : causes };
  }
  const each = voters.map((host) => blamedForMember(records, host, now - MAX_ELECTION_TIMEOUT, now));
  if (each.some(({ length }) => length === 0)) {
    // A member can win, so only the loss of the last leader needs a reason.
    const { host = '', until = now } = history.elections.items.at(-1) ?? {};
    return { ...obstacle, causes: blamedForMember(records, host, until - MAX_ELECTION_TIMEOUT, until) };
  }
  const causes = inOrder(each.flat());
  const faults = history.faults.items.filter(
    ({ cause, outage, until }) => outage === undefined && until === undefined && causes.some(({ id }) => id === cause),
  );
  const hosts = faults.flatMap((fault) => (wordsOf(fault)[0] === 'slow-disk' ? fault.targets : []));
  if (hosts.length > 0) return { kind: 'slow-disks', hosts, causes };
  const fault = faults.at(-1);
  return fault === undefined ? { ...obstacle, causes } : { kind: 'hindered', fault, causes };
}
