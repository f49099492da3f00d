// Sends Raft's messages over one connection to each member. Models server/etcdserver/api/rafthttp
import type {
  Address,
  CloseReason,
  Connection,
  ConnectionHandlers,
  Env,
  MessageLabel,
  Micros,
} from '../../../sim/env.ts';
import { MILLISECOND, SECOND } from '../../../sim/env.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import type { MemberId, Message } from '../raft/types.ts';
import { encodeMessage, messageReader, messageWriter } from './entry-text.ts';
import { parseHello, parseWelcome, type ClusterInfo, type Hello, type Welcome } from './greeting.ts';
import { log } from './log.ts';
import { addressOf } from './options.ts';
import { clientTls, serverTls, type Identity } from './tls.ts';

/** Most messages that wait for a connection. Further ones are dropped, which Raft treats as loss. */
const MAX_QUEUED = 64;
const REDIAL_AFTER: Micros = 100 * MILLISECOND;
const CONNECTION_TIMEOUT: Micros = 5 * SECOND;
const SNAPSHOT_TIMEOUT: Micros = 30 * SECOND;
const SNAPSHOT_RECEIVED = 'received';

export interface PeerHandlers {
  message(message: Message): void;
  unreachable(id: MemberId): void;
  connected(id: MemberId): void;
  snapshotSent(id: MemberId, failed: boolean): void;
  /** Another member reports that this one was removed. */
  removed(): void;
}

/** The members' current knowledge of each other. */
export interface Acquaintance {
  readonly clusterId: string;
  readonly self: MemberId;
  readonly peerUrls: readonly string[];
  isMember(id: MemberId): boolean;
  isRemoved(id: MemberId): boolean;
  info(): ClusterInfo;
}

interface Peer {
  readonly id: MemberId;
  address: Address;
  connection: Connection | undefined;
  /** Time of the connection by `env.uptime`. */
  activeSince: Micros | undefined;
  queue: Message[];
  readonly write: (message: Message) => string;
  /** The reason for a refused connection. It is logged once. */
  refusal: string | undefined;
}

export class Peers {
  private readonly env: Env;
  private readonly identity: Identity;
  private readonly known: Acquaintance;
  private readonly handlers: PeerHandlers;
  private readonly peers = new Map<MemberId, Peer>();
  private started = false;

  constructor(env: Env, identity: Identity, known: Acquaintance, handlers: PeerHandlers) {
    this.env = env;
    this.identity = identity;
    this.known = known;
    this.handlers = handlers;
  }

  start(listen: readonly Address[]): void {
    this.started = true;
    for (const address of listen) {
      this.env.listen(address, {
        ...serverTls(this.identity),
        accept: (connection) => this.accept(connection),
        refused: (remote, error) => this.rejected(remote, error),
        error: (reason) => {
          const error = `listen tcp ${address}: bind: ${reason}`;
          log(this.env, 'error', 'embed/etcd.go:560', 'failed to listen for peers', { error });
        },
      });
    }
    for (const peer of this.peers.values()) this.dial(peer);
  }

  /** Adds a member or changes its address. */
  set(id: MemberId, address: Address): void {
    const known = this.peers.get(id);
    if (known?.address === address) return;
    this.remove(id);
    const peer: Peer = {
      id,
      address,
      connection: undefined,
      activeSince: undefined,
      queue: [],
      write: messageWriter(),
      refusal: undefined,
    };
    this.peers.set(id, peer);
    if (this.started) this.dial(peer);
  }

  remove(id: MemberId): void {
    const peer = this.peers.get(id);
    this.peers.delete(id);
    peer?.connection?.close();
  }

  /** Forgets members that the cluster has removed. */
  forgetRemoved(): void {
    for (const id of [...this.peers.keys()]) if (this.known.isRemoved(id)) this.remove(id);
  }

  private accept(connection: Connection): ConnectionHandlers {
    let hello: Hello | undefined;
    const read = messageReader();
    return {
      message: (payload) => {
        if (hello !== undefined) return this.receive(connection, hello, payload, read);
        hello = parseHello(payload);
        const welcome = hello === undefined ? { refused: 'EOF' } : this.welcome(hello);
        connection.send(JSON.stringify(welcome), { summary: 'peer', shape: 'answer' });
        if ('refused' in welcome) connection.close();
      },
      close: (_, tls) => {
        if (tls !== undefined) this.rejected(connection.remote, tls);
      },
    };
  }

  private welcome(hello: Hello): Welcome {
    return hello.wants === 'members' ? { info: this.known.info() } : (this.stranger(hello) ?? {});
  }

  /** Models rafthttp's checks of a stream's headers. */
  private stranger(hello: Hello): Welcome | undefined {
    const { env, known } = this;
    const remote = { 'local-member-id': known.self, 'remote-peer-id-from': hello.from };
    if (hello.clusterId !== known.clusterId) {
      const ids = { 'remote-peer-cluster-id': hello.clusterId, 'local-member-cluster-id': known.clusterId };
      log(env, 'warn', 'rafthttp/http.go:500', 'request cluster ID mismatch', { ...remote, ...ids });
      return { refused: 'cluster ID mismatch' };
    }
    if (known.isRemoved(hello.from)) {
      log(env, 'warn', 'rafthttp/http.go:386', 'rejected stream from remote peer because it was removed', remote);
      return { refused: 'the member has been permanently removed from the cluster', removed: true };
    }
    if (hello.to !== known.self) {
      log(env, 'warn', 'rafthttp/http.go:428', 'ignored streaming request; ID mismatch', {
        ...remote,
        'remote-peer-id-to': hello.to,
      });
      return { refused: 'to field mismatch' };
    }
    if (known.isMember(hello.from) || this.peers.has(hello.from)) return undefined;
    // The sender may have joined while this member was behind. It is accepted after it names its address.
    log(env, 'warn', 'rafthttp/http.go:410', 'failed to find remote peer in cluster', {
      ...remote,
      'cluster-id': known.clusterId,
    });
    const [url] = hello.peerUrls;
    if (url !== undefined) this.set(hello.from, addressOf(url));
    return { refused: 'error sender not found' };
  }

  private rejected(remote: Address, error: string): void {
    const fields = { 'remote-addr': remote, error };
    log(this.env, 'warn', 'embed/config_logging.go:188', 'rejected connection on peer endpoint', fields);
  }

  private receive(connection: Connection, hello: Hello, payload: string, read: (text: string) => Message): void {
    if (hello.wants !== 'raft' || this.known.isRemoved(hello.from)) return connection.close();
    const message = read(payload);
    this.handlers.message(message);
    if (message.type === 'MsgSnap')
      connection.send(SNAPSHOT_RECEIVED, { summary: 'snapshot received', shape: 'answer' });
  }

  send(message: Message): void {
    const peer = this.peers.get(message.to);
    if (peer === undefined) return;
    if (message.type === 'MsgSnap') this.sendSnapshot(peer, message);
    else if (peer.activeSince !== undefined) this.transmit(peer, message);
    else if (peer.queue.length < MAX_QUEUED) peer.queue.push(message);
  }

  private transmit(peer: Peer, message: Message): void {
    peer.connection?.send(peer.write(message), labelOf(message));
  }

  private hello(to: MemberId): string {
    const { clusterId, self, peerUrls } = this.known;
    return JSON.stringify({ wants: 'raft', clusterId, from: self, to, peerUrls } satisfies Hello);
  }

  private dial(peer: Peer): void {
    const { env } = this;
    // Messages have their own causes. The connection itself has none.
    env.because(undefined, () => {
      const connection = env.connect(
        peer.address,
        {
          open: () => connection.send(this.hello(peer.id), { summary: 'peer', shape: 'request' }),
          message: (payload) => this.welcomed(peer, connection, payload),
          close: (reason, tls) => {
            if (peer.connection === connection) this.unreachable(peer, reason, tls);
            this.closed(peer, connection);
          },
        },
        {
          ...clientTls(this.identity),
          protocol: 'raft',
          connectTimeout: CONNECTION_TIMEOUT,
          deadAfter: CONNECTION_TIMEOUT,
        },
      );
      peer.connection = connection;
    });
  }

  private welcomed(peer: Peer, connection: Connection, payload: string): void {
    if (peer.connection !== connection || peer.activeSince !== undefined) return;
    const refusal = this.checkWelcome(payload);
    // This member may have closed the connection itself. No event reports that.
    if (refusal !== undefined) this.closed(peer, connection);
    if (refusal === undefined) {
      peer.refusal = undefined;
      this.opened(peer);
    } else this.unhealthy(peer, refusal);
  }

  private unreachable(peer: Peer, reason: CloseReason, tls?: string): void {
    const error = new RpcFailure(
      reason === 'closed' ? 'reset' : reason,
      peer.activeSince === undefined,
      peer.address,
      tls,
    ).message;
    if (peer.activeSince !== undefined) {
      const ids = { 'local-member-id': this.known.self, 'remote-peer-id': peer.id };
      log(this.env, 'warn', 'rafthttp/stream.go:421', 'lost TCP streaming connection with remote peer', {
        ...ids,
        error,
      });
    }
    this.unhealthy(peer, error);
  }

  /** The member dials again and again but logs each reason once. */
  private unhealthy(peer: Peer, error: string): void {
    if (error === peer.refusal) return;
    peer.refusal = error;
    const status = { 'remote-peer-id': peer.id, rtt: '0s', error };
    log(this.env, 'warn', 'rafthttp/probing_status.go:68', 'prober detected unhealthy status', status);
  }

  /** undefined: accepted. */
  private checkWelcome(payload: string): string | undefined {
    const welcome = parseWelcome(payload);
    if (welcome === undefined) return 'EOF';
    if (!('refused' in welcome)) return undefined;
    if (welcome.removed === true) this.handlers.removed();
    return welcome.refused;
  }

  private opened(peer: Peer): void {
    peer.activeSince = this.env.uptime();
    const ids = { 'local-member-id': this.known.self, 'remote-peer-id': peer.id };
    log(this.env, 'info', 'rafthttp/stream.go:274', 'established TCP streaming connection with remote peer', ids);
    const { queue } = peer;
    peer.queue = [];
    for (const message of queue) this.transmit(peer, message);
    this.handlers.connected(peer.id);
  }

  private closed(peer: Peer, connection: Connection): void {
    if (peer.connection !== connection) return;
    peer.activeSince = undefined;
    peer.connection = undefined;
    peer.queue = [];
    if (this.peers.get(peer.id) !== peer) return;
    this.env.after(REDIAL_AFTER, () => {
      if (this.peers.get(peer.id) === peer) this.dial(peer);
    });
    this.handlers.unreachable(peer.id);
  }

  /** Uses a separate connection, so that heartbeats do not wait for the snapshot. */
  private sendSnapshot(peer: Peer, message: Message): void {
    let done = false;
    let welcome = false;
    const finish = (failed: boolean): void => {
      if (done) return;
      done = true;
      connection.close();
      this.handlers.snapshotSent(peer.id, failed);
    };
    const connection = this.env.connect(
      peer.address,
      {
        open: () => connection.send(this.hello(peer.id), { summary: 'peer', shape: 'request' }),
        message: (payload) => {
          if (welcome) return finish(false);
          if (this.checkWelcome(payload) !== undefined) return finish(true);
          welcome = true;
          connection.send(encodeMessage(message), labelOf(message));
        },
        close: () => finish(true),
      },
      {
        ...clientTls(this.identity),
        protocol: 'raft',
        connectTimeout: CONNECTION_TIMEOUT,
        deadAfter: SNAPSHOT_TIMEOUT,
      },
    );
  }

  isActive(id: MemberId): boolean {
    return this.peers.get(id)?.activeSince !== undefined;
  }

  isConnectedSince(id: MemberId, since: Micros): boolean {
    const activeSince = this.peers.get(id)?.activeSince;
    return activeSince !== undefined && activeSince < since;
  }

  longestConnected(among: readonly MemberId[]): MemberId | undefined {
    let longest: Peer | undefined;
    for (const peer of this.peers.values()) {
      if (peer.activeSince === undefined || !among.includes(peer.id)) continue;
      if (peer.activeSince < (longest?.activeSince ?? Number.POSITIVE_INFINITY)) longest = peer;
    }
    return longest?.id;
  }

  countConnectedSince(since: Micros, among: readonly MemberId[]): number {
    return among.filter((id) => this.isConnectedSince(id, since)).length;
  }
}

function labelOf(message: Message): MessageLabel {
  const method = message.type;
  const shape = method.endsWith('Resp') ? 'answer' : 'request';
  switch (message.type) {
    case 'MsgApp': {
      const first = message.entries[0];
      const last = message.entries.at(-1);
      if (first === undefined || last === undefined) return { method, shape, commit: message.commit };
      return { method, shape, firstIndex: first.index, index: last.index };
    }
    case 'MsgAppResp':
      return { method, shape, index: message.index, rejected: message.reject };
    case 'MsgVote':
    case 'MsgPreVote':
      return { method, shape, term: message.term };
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return { method, shape, term: message.term, rejected: message.reject };
    case 'MsgSnap':
      return { method, shape, index: message.snapshot.index };
    default:
      return { method, shape };
  }
}
