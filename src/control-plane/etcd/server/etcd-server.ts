// A member: it accepts requests, replicates them, applies them and answers. Models server/etcdserver/server.go
import { FROM_KEY } from '../mvcc/store.ts';
import type { ResponseHeader } from '../../../api/protocols/etcd.ts';
import type { Env, Micros } from '../../../sim/env.ts';
import { MILLISECOND, SECOND } from '../../../sim/env.ts';
import { formatDuration } from '../../../lib/duration.ts';
import { etcdFailure } from '../errors.ts';
import type { EtcdFailure } from '../errors.ts';
import type { Change } from '../mvcc/revision.ts';
import { NONE } from '../raft/types.ts';
import type { Entry, MemberId, ReadState, Snapshot, SoftState } from '../raft/types.ts';
import { costOf } from './alarms.ts';
import type { Bootstrapped } from './bootstrap.ts';
import { Keyspace } from './keyspace.ts';
import type { AppliedRequest, Outcome } from './keyspace.ts';
import type { EtcdOptions } from './options.ts';
import { log, logRaft } from './log.ts';
import { confChangeOf } from './membership.ts';
import type { Membership } from './membership.ts';
import { RaftNode } from './raft-node.ts';
import type { StateMachine } from './raft-node.ts';
import { Reads } from './reads.ts';
import { encodeRequest, requestOf } from './request.ts';
import type { InternalRequest, Operation } from './request.ts';
import type { Identity } from './tls.ts';

/** Above this number of committed but unapplied entries, the member refuses new requests. */
const MAX_GAP = 5000;
const LEASE_CHECK_EVERY: Micros = 500 * MILLISECOND;
/** Half of the leases that may be revoked per second: upstream's lessor checks twice a second. */
const MAX_REVOKED_AT_ONCE = 500;

export interface Call {
  readonly cause: string | undefined;
  readonly by: string | undefined;
  respond(response: object): void;
  fail(failure: EtcdFailure): void;
}

interface Pending extends Call {
  readonly since: Micros;
}

export class EtcdServer implements StateMachine {
  readonly env: Env;
  readonly options: EtcdOptions;
  readonly clusterId: string;
  readonly keyspace: Keyspace;
  readonly raft: RaftNode;
  readonly reads: Reads;
  readonly requestTimeout: Micros;
  applied = { index: 0, term: 0 };
  private readonly id: MemberId;
  /** In the order of proposal, which is also the order of deadlines. */
  private readonly pending = new Map<string, Pending>();
  private readonly idPrefix: string;
  private nextId = 1;
  private leadElectedAt: Micros = 0;
  private lead: MemberId = NONE;
  /** Time since which this member knows no leader. */
  private leaderlessSince: Micros | undefined = 0;
  /** Size of the backend's file in bytes. The file reuses free pages and never shrinks. */
  private fileSize = 0;
  private published = false;
  private leaving = false;
  private readonly onTick: (() => void)[] = [];

  constructor(env: Env, options: EtcdOptions, from: Bootstrapped, peerIdentity: Identity) {
    this.env = env;
    this.options = options;
    this.clusterId = from.clusterId;
    this.id = from.memberId;
    this.idPrefix = env.random.hex(8);
    this.requestTimeout = 5 * SECOND + 2 * options.election;
    this.leaderlessSince = env.uptime();
    // Shorter leases could expire during an election.
    const minLeaseTtl = Math.ceil((3 * Math.floor(options.election / 2)) / SECOND);
    this.keyspace = new Keyspace(minLeaseTtl, options.maxLearners, (revision) => this.headerAt(revision));
    this.raft = new RaftNode(env, options, from, peerIdentity, this);
    this.reads = new Reads(
      env,
      this.requestTimeout,
      (context) => this.raft.readIndex(context),
      () => this.applied.index,
    );
  }

  start(): void {
    this.raft.start();
    this.every(this.options.heartbeat, () => this.tick());
    this.every(LEASE_CHECK_EVERY, () => this.revokeExpired());
  }

  private every(period: Micros, action: () => void): void {
    this.env.after(period, () => {
      // Repeats after the period, however long the action takes. It has no earlier cause.
      this.every(period, action);
      this.env.because(undefined, action);
    });
  }

  private tick(): void {
    this.raft.tick();
    this.reads.tick();
    this.expirePending();
    // Upstream checks every 100 ms, which is also the default heartbeat.
    if (this.keyspace.hub.needsSync) this.keyspace.hub.sync();
    for (const listener of this.onTick) listener();
  }

  addTickListener(listener: () => void): void {
    this.onTick.push(listener);
  }

  headerAt(revision: number): ResponseHeader {
    return { clusterId: this.clusterId, memberId: this.id, revision, raftTerm: this.raft.term };
  }

  header(): ResponseHeader {
    return this.headerAt(this.keyspace.store.revision);
  }

  get memberId(): MemberId {
    return this.id;
  }

  /** How long this member has known no leader. */
  get leaderlessFor(): Micros {
    return this.leaderlessSince === undefined ? 0 : this.env.uptime() - this.leaderlessSince;
  }

  get membership(): Membership {
    return this.keyspace.membership;
  }

  /** Sizes of the backend in bytes. */
  sizes(): { readonly dbSize: number; readonly dbSizeInUse: number } {
    const inUse = Math.ceil((this.keyspace.store.sizeInUse + 16_384) / 4096) * 4096;
    this.fileSize = Math.max(this.fileSize, inUse);
    return { dbSize: this.fileSize, dbSizeInUse: inUse };
  }

  /** Writes the file again without its free pages. */
  defragment(): void {
    this.fileSize = 0;
    const { dbSize } = this.sizes();
    log(this.env, 'info', 'backend/backend.go:560', 'finished defragmenting directory', {
      'current-db-size-bytes': dbSize,
    });
  }

  /** Answers after the operation is applied on this member. */
  propose(op: Operation, size: number, call: Call): void {
    const cost = costOf(op);
    if (cost > 0 && this.sizes().dbSize + cost >= this.options.quotaBackendBytes) return this.refuseForSpace(call);
    if (this.raft.committed > this.applied.index + MAX_GAP) return call.fail(etcdFailure('tooManyRequests'));
    const id = `${this.idPrefix}-${this.nextId++}`;
    const { cause, by } = call;
    const request: InternalRequest = {
      id,
      op,
      ...(cause === undefined ? {} : { cause }),
      ...(by === undefined ? {} : { by }),
    };
    this.pending.set(id, { ...call, respond: call.respond, fail: call.fail, since: this.env.uptime() });
    this.raft.propose({
      data: encodeRequest(request),
      size,
      ...('conf' in op ? { change: confChangeOf(op.conf) } : {}),
    });
  }

  /** Raises the alarm for all members, even if the others have space. */
  private refuseForSpace(call: Call): void {
    const refuse = (): void => call.fail(etcdFailure('noSpace'));
    const alarm = { action: 'ACTIVATE', memberId: this.id, alarm: 'NOSPACE' } as const;
    if (this.keyspace.alarms.list().some((each) => each.memberId === this.id && each.alarm === 'NOSPACE'))
      return refuse();
    log(this.env, 'warn', 'etcdserver/apply.go:392', 'alarm raised', { alarm: 'NOSPACE', from: this.id });
    this.propose({ alarm }, 20, { cause: call.cause, by: call.by, respond: refuse, fail: refuse });
  }

  /** Runs `read` after this member has applied everything that was committed at the call. */
  linearizable(call: Call, read: () => void): void {
    this.reads.add({ since: this.env.uptime(), cause: call.cause, ready: read, fail: (failure) => call.fail(failure) });
  }

  private expirePending(): void {
    const now = this.env.uptime();
    for (const [id, pending] of this.pending) {
      if (now - pending.since < this.requestTimeout) return;
      this.pending.delete(id);
      this.env.because(pending.cause, () => pending.fail(this.timeoutOf(pending.since)));
    }
  }

  /** The most likely reason why the request was not committed. Models parseProposeCtxErr */
  private timeoutOf(since: Micros): EtcdFailure {
    const leadLostAt = this.leadElectedAt - 2 * this.options.election;
    if (since > leadLostAt && since < this.leadElectedAt) return etcdFailure('timeoutLeaderFailure');
    const { lead } = this.raft;
    if (lead === NONE) return etcdFailure('timeout');
    const connected = lead === this.id ? this.raft.hasQuorumSince(since) : this.raft.isConnectedSince(lead, since);
    return etcdFailure(connected ? 'timeout' : 'timeoutConnectionLost');
  }

  apply(entries: readonly Entry[]): void {
    for (const entry of entries) {
      if (entry.index <= this.applied.index) continue;
      this.applied = { index: entry.index, term: entry.term };
      const request = requestOf(entry.data);
      if (request !== undefined) this.env.because(request.cause, () => this.applyRequest(entry, request));
      else if (entry.change !== undefined) this.raft.applyConfChange(entry.change);
      else this.leaderConfirmed();
    }
    this.reads.applied();
  }

  private applyRequest(entry: Entry, request: InternalRequest): void {
    const { outcome, changes } = this.keyspace.apply(request, this.env.uptime());
    if (changes.length > 0) this.changed(entry.index, changes);
    if (entry.change !== undefined) {
      const { change } = entry;
      const refused = 'failure' in outcome;
      // Raft counts a refused change as the pending one, so it must end.
      this.raft.applyConfChange(refused ? { ...change, changes: [{ type: 'update', id: NONE }] } : change);
      if (!refused && change.changes.some(({ type, id }) => type === 'remove' && id === this.id)) this.removed();
    }
    if ('member' in request.op) this.raft.tellMembers();
    if ('compact' in request.op && 'response' in outcome) {
      this.env.trace({ type: 'etcd.compact', member: this.options.name, revision: request.op.compact.revision });
    }
    this.answer(request.id, outcome);
  }

  private answer(id: string, outcome: Outcome): void {
    const pending = this.pending.get(id);
    if (pending === undefined) return;
    this.pending.delete(id);
    if ('failure' in outcome) pending.fail(outcome.failure);
    else pending.respond(outcome.response);
  }

  private changed(index: number, changes: AppliedRequest['changes']): void {
    const revision = this.keyspace.store.revision;
    this.env.trace({
      type: 'etcd.apply',
      member: this.options.name,
      id: this.id,
      index,
      revision,
      changes: changes.map(changeNote),
    });
    this.sizes();
    this.keyspace.hub.notify(changes);
  }

  /** The new leader has committed its empty entry. */
  private leaderConfirmed(): void {
    if (this.raft.isLeader) this.keyspace.lessor.promote(this.options.election, this.env.uptime());
    this.reads.firstCommitInTerm();
  }

  leadership({ lead, role }: SoftState): void {
    const isNew = lead !== NONE && lead !== this.lead;
    if (lead !== this.lead) this.logLeader(this.lead, lead);
    this.lead = lead;
    if (role !== 'leader') this.keyspace.lessor.demote();
    if (lead === NONE) this.leaderlessSince ??= this.env.uptime();
    else this.leaderlessSince = undefined;
    if (!isNew) return;
    this.leadElectedAt = this.env.uptime();
    this.reads.leaderChanged();
    this.publish();
  }

  private logLeader(before: MemberId, now: MemberId): void {
    const change =
      now === NONE
        ? `lost leader ${before}`
        : before === NONE
          ? `elected leader ${now}`
          : `changed leader from ${before} to ${now}`;
    logRaft(this.env, 'info', 'node.go:370', `raft.node: ${this.id} ${change} at term ${this.raft.term}`);
  }

  /** Publishes this member's client URLs. */
  private publish(): void {
    const { name, advertiseClientUrls } = this.options;
    const known = this.membership.get(this.id);
    if (this.published || (known?.name === name && known.clientUrls.join() === advertiseClientUrls.join())) return;
    this.published = true;
    const again = (): void => {
      this.published = false;
      this.publish();
    };
    const member = { id: this.id, name, clientUrls: advertiseClientUrls };
    const respond = (): void =>
      log(this.env, 'info', 'etcdserver/server.go:1804', 'published local member to cluster through raft', {
        'local-member-id': this.id,
        'local-member-attributes': `{Name:${name} ClientURLs:[${advertiseClientUrls.join(' ')}]}`,
        'cluster-id': this.clusterId,
        'publish-timeout': formatDuration(this.requestTimeout),
      });
    this.propose({ member }, 100, { cause: undefined, by: undefined, respond, fail: again });
  }

  private revokeExpired(): void {
    if (!this.raft.isLeader) return;
    for (const id of this.keyspace.lessor.expired(this.env.uptime(), MAX_REVOKED_AT_ONCE)) {
      const { host } = this.env;
      const action = { by: 'component', component: 'etcd', host, verb: 'revoke', kind: 'lease', name: id } as const;
      const cause = this.env.step({ ...action, reason: 'it has expired' });
      const ignore = (): void => undefined;
      this.propose({ leaseRevoke: { id } }, 20, { cause, by: undefined, respond: ignore, fail: ignore });
    }
  }

  /** Handles SIGTERM: a leader transfers the leadership to the member with the longest connection, then the process ends. */
  stop(): void {
    const { env, raft } = this;
    const other = raft.isLeader ? raft.longestConnected() : undefined;
    if (other === undefined || this.leaving) return env.exit(0);
    raft.transferLeader(other);
    const since = env.uptime();
    const look = (): void => {
      if (raft.isLeader && env.uptime() - since < this.requestTimeout) env.after(this.options.heartbeat, look);
      else env.exit(0);
    };
    env.after(this.options.heartbeat, look);
  }

  /** The cluster removed this member. It ends after one second, and again after each start. */
  removed(): void {
    if (this.leaving) return;
    this.leaving = true;
    const { env } = this;
    env.after(SECOND, () => {
      const error = 'the member has been permanently removed from the cluster';
      log(env, 'warn', 'etcdserver/server.go:1019', 'server error', { error });
      log(env, 'warn', 'etcdserver/server.go:1020', 'data-dir used by this member must be removed');
      env.exit(0);
    });
  }

  restore(snapshot: Snapshot): void {
    this.keyspace.restore(snapshot.data);
    this.applied = { index: snapshot.index, term: snapshot.term };
  }

  noteBackup(cluster: string): void {
    const { kvs, revision } = this.keyspace.store.range(FROM_KEY, FROM_KEY);
    const keys = kvs.map(({ key, value, createRevision, version }) => ({ key, value, createRevision, version }));
    this.env.trace({ type: 'etcd.restored', member: this.options.name, cluster, revision, keys });
  }

  /** Raft calls this. Confirmed reads can be answered at once. */
  confirmReads(states: readonly ReadState[]): void {
    this.reads.confirmed(states);
  }

  newLeaseId(ttl: number): string {
    const random = this.env.choices.stream(`lease ${ttl}`);
    // A positive signed 64-bit number: upstream clears the highest bit.
    return (random.below(7) + 1).toString(16) + random.hex(15);
  }
}

function changeNote({ key, kv, main }: Change): {
  key: string;
  value?: string;
  createRevision: number;
  version: number;
} {
  return kv === undefined
    ? { key, createRevision: main, version: 0 }
    : { key, value: kv.value, createRevision: kv.createRevision, version: kv.version };
}
