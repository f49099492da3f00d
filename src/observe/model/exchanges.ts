// Matches a request to its write. The write has the request's cause, and happens while the request is open.
import type { Micros } from '../../sim/env.ts';
import { isWriteRequest, lastSegmentOf } from '../selectors/message-labels.ts';
import { partsOfKey } from '../store/stored.ts';
import { BALANCER, type Packet } from './command-chains.ts';
import type { StagedRequest } from './kept-records.ts';
import { between, type Ring } from './ring.ts';
import { hostOf, type Revision } from './world.ts';

/** The API server writes these for itself while it handles a request. */
export const BOOKKEEPING = ['ipaddresses', 'ranges', 'resourcequotas'];

/** The packets of one request to the API server, each in its first transmission. */
export interface Exchange {
  readonly sent: Packet;
  /** The packet that reached the API server. A load balancer may have forwarded it. */
  readonly arrived: Packet | undefined;
  /** The API server's last write to etcd for this request, or else its first read. */
  readonly toEtcd: Packet | undefined;
  readonly answer: Packet | undefined;
}

/** A committed revision or a proposed Raft entry. Without a time, it is the last one that its cause attempted. */
interface Written {
  readonly cause?: string | undefined;
  readonly at?: Micros | undefined;
}

function isWriteDuring({ cause = '', at }: Written, requestCause = '', from: Micros, until: Micros): boolean {
  return cause === requestCause && (at === undefined || (from <= at && at <= until));
}

/** Follows a request from its client to etcd and back. */
export function exchangeOf(packets: readonly Packet[], sent: Packet): Exchange {
  const after = (since: Packet | undefined): Packet[] =>
    packets.filter(
      ({ cause, from, at }) => cause === sent.cause && from === since?.to && at >= (since.arrives ?? Infinity),
    );
  const forwarded = hostOf(sent.to) === BALANCER ? after(sent).find(({ to }) => to !== sent.from) : sent;
  const arrived = forwarded?.arrives === undefined ? undefined : forwarded;
  const byServer = after(arrived);
  const answer = byServer.find(
    ({ connection, label }) => connection === arrived?.connection && label?.shape === 'answer',
  );
  const calls = byServer.filter(({ protocol, at }) => protocol === 'etcd' && at <= (answer?.at ?? Infinity));
  return { sent, arrived, toEtcd: lastEtcdWrite(calls, {}) ?? calls[0], answer };
}

/** The call that asked etcd for a write. The API server's own writes and those of etcdctl have no request before it. */
export function lastEtcdWrite(packets: readonly Packet[], { at = Infinity }: Written): Packet | undefined {
  const isWrite = (packet: Packet): boolean =>
    packet.protocol === 'etcd' && isWriteRequest(packet) && !['Range', 'Watch'].includes(lastSegmentOf(packet));
  return packets.filter((packet) => packet.at <= at && isWrite(packet)).findLast(isFirstTransmission);
}

function isFirstTransmission({ connection, from, packet }: Packet, place: number, all: readonly Packet[]): boolean {
  return place === all.findIndex((one) => one.connection === connection && one.from === from && one.packet === packet);
}

/** The request that led to a write. */
export function exchangeBehind(packets: readonly Packet[], write: Written): Exchange | undefined {
  const own = packets.filter(({ cause }) => cause === write.cause);
  const toEtcd = lastEtcdWrite(own, write);
  const requests = own.filter((packet) => packet.protocol === 'api' && isWriteRequest(packet));
  for (const sent of requests.filter(isFirstTransmission).reverse()) {
    const exchange = exchangeOf(own, sent);
    const { arrived, answer } = exchange;
    // After a server error, the write may still commit.
    const until = answer !== undefined && (answer.label?.status ?? 0) < 500 ? answer.at : Infinity;
    if (!isWriteDuring(write, sent.cause, sent.at, until)) continue;
    if (write.at === undefined || toEtcd === undefined) return exchange;
    // A controller sends several requests for one cause at once, and they may go to different API servers.
    if (arrived?.to === toEtcd.from && arrived.at <= toEtcd.at) return { ...exchange, toEtcd };
  }
  return undefined;
}

/** The write of a request that an API server has recorded. `dropped`: the history no longer reaches back to it. */
export function writeOf(revisions: Ring<Revision>, request: StagedRequest): Revision | 'dropped' | undefined {
  const began = request.at - request.took;
  if (revisions.dropped > 0 && (revisions.items[0]?.at ?? Infinity) > began) return 'dropped';
  return between(revisions, began, request.at).findLast((write) => {
    const { resource, namespace = request.namespace, name } = partsOfKey(write.key);
    // Some keys shorten the resource's name, such as `ingress` and `controllers`.
    const isSameKind = request.resource.includes(resource.replace(/\..*/, ''));
    const isSameObject = isSameKind && namespace === request.namespace && (request.name || name) === name;
    return isSameObject && isWriteDuring(write, request.cause, began, request.at);
  });
}
