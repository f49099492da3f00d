import { diagnoseRequest } from '../../observe/diagnosis/request.ts';
import { revisionOf } from '../../observe/model/colours.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import type { Dial } from '../../observe/model/world.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { SECOND } from '../../sim/env.ts';

export const DNS_SERVICE = `${PREFIX.services}kube-system/kube-dns`;
export const DNS_DEPLOYMENT = `${PREFIX.deployments}kube-system/coredns`;
const RECENT = 5 * SECOND;

/** A recent request that failed because the cluster's DNS didn't answer its Pod, as a call of that Pod. */
export function failedLookup(run: Observed): Dial | undefined {
  const { world } = run;
  for (const { lastFailure } of world.visits.values()) {
    if (lastFailure === undefined || world.now - lastFailure.at > RECENT) continue;
    const { at, cause } = lastFailure;
    const reason = diagnoseRequest(run, cause)?.reason;
    if (reason?.kind !== 'no-name' || reason.outage === undefined) continue;
    const caller = podOfProcess(world, reason.asker);
    const revision = revisionOf(readAs('pods', world.pods.get(PREFIX.pods + (caller?.pod ?? ''))));
    return {
      at,
      cause,
      connection: cause,
      from: reason.asker,
      caller: caller?.uid,
      callee: undefined,
      revision,
      dialled: reason.packet.to,
      result: 'lost',
    };
  }
  return undefined;
}
