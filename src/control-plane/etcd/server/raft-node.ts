// Runs Raft: sends ticks, writes entries, sends messages, and passes committed entries on. Models server/etcdserver/raft.go
import { formatDuration } from '../../../lib/duration.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Env, Micros } from '../../../sim/env.ts';
import { Raft } from '../raft/raft.ts';
import type { RaftStatus } from '../raft/raft.ts';
import { configurationOf } from '../raft/quorum.ts';
import { NONE } from '../raft/types.ts';
import type {
  ConfChange,
  Configuration,
  Entry,
  MemberId,
  Message,
  Proposal,
  RaftEvent,
  ReadState,
  Ready,
  Snapshot,
  SoftState,
} from '../raft/types.ts';
import { addressOf } from './options.ts';
import type { EtcdOptions } from './options.ts';
import type { Member } from '../../../api/protocols/etcd.ts';
import type { Bootstrapped } from './bootstrap.ts';
import { log, logRaft } from './log.ts';
import type { Membership } from './membership.ts';
import { Peers, type Acquaintance } from './peers.ts';
import { RaftTrace } from './raft-trace.ts';
import { encodeRequest, requestOf } from './request.ts';
import type { State, Storage } from './storage.ts';
import type { Identity } from './tls.ts';
import { ElectionChoices } from './election-choices.ts';

/** etcd logs a warning if a write takes longer. */
const EXPECTED_FSYNC: Micros = SECOND;
const MAX_SIZE_PER_MESSAGE = 1024 * 1024;
const MAX_INFLIGHT_MESSAGES = 4096 / 8;
const MAX_UNCOMMITTED_SIZE = 1024 * 1024 * 1024;

export interface StateMachine {
  /** Replaces the state with a snapshot's. */
  restore(snapshot: Snapshot): void;
  /** Tells the trace that the state comes from a backup. */
  noteBackup(cluster: string): void;
  apply(entries: readonly Entry[]): void;
  leadership(state: SoftState): void;
  confirmReads(states: readonly ReadState[]): void;
  /** The current applied state. */
  readonly keyspace: State & { image(): string };
  readonly applied: { readonly index: number; readonly term: number };
  /** The members according to the applied entries. */
  readonly membership: Membership;
  /** Other members report that this one was removed. */
  removed(): void;
}

export class RaftNode {
  readonly id: MemberId;
  private readonly env: Env;
  private readonly options: EtcdOptions;
  private readonly clusterId: string;
  private readonly storage: Storage;
  private readonly peers: Peers;
  private readonly machine: StateMachine;
  private readonly raft: Raft;
  private readonly trace: RaftTrace;
  private readonly waiting: Proposal[] = [];
  private writing = false;
  private pumping = false;
  private leading = false;
  private snapshotting = false;
  private snapshotIndex: number;
  private boosted = false;
  private lastLeader: MemberId = NONE;

  constructor(env: Env, options: EtcdOptions, from: Bootstrapped, identity: Identity, machine: StateMachine) {
    this.env = env;
    this.options = options;
    this.machine = machine;
    this.id = from.memberId;
    this.clusterId = from.clusterId;
    this.storage = from.storage;
    this.trace = new RaftTrace(env, options, this.id, (id) => machine.membership.get(id));
    const { restored } = from;
    // The first election leads to term 2, so only `etcdutl snapshot restore` leaves a snapshot in term 1.
    const isBackup = restored.snapshot !== undefined && restored.hardState.term === 1;
    const isFounder = from.initial.length === 1 && options.initialClusterState === undefined;
    this.trace.start(from.clusterId, from.forced === true, isBackup, isFounder);
    this.snapshotIndex = restored.snapshot?.index ?? 0;
    if (restored.snapshot !== undefined) machine.restore(restored.snapshot);
    if (isBackup) machine.noteBackup(from.clusterId);
    const elections = new ElectionChoices(env.choices, options.name);
    this.raft = new Raft(
      {
        id: this.id,
        configuration: configurationOf([]),
        electionTicks: Math.floor(options.election / options.heartbeat),
        heartbeatTicks: 1,
        preVote: options.preVote,
        checkQuorum: true,
        maxSizePerMessage: MAX_SIZE_PER_MESSAGE,
        maxInflightMessages: MAX_INFLIGHT_MESSAGES,
        maxUncommittedSize: MAX_UNCOMMITTED_SIZE,
        random: (limit, term) => elections.timeout(limit, term),
        mayCampaign: (term) => elections.mayCampaign(term, (name) => this.canWin(name)),
        observe: (event) => this.observe(event),
        log: (level, source, text) => logRaft(env, level, source, text),
      },
      restored,
    );
    this.trace.restored(restored);
    this.peers = this.meet(identity);
    for (const { id, peerUrls } of [...from.initial, ...from.remotes, ...machine.membership.list()])
      this.seek(id, peerUrls);
    if (restored.snapshot !== undefined) this.trace.configuration(restored.snapshot.configuration);
    if (from.initial.length > 0)
      this.raft.bootstrap(from.initial.map((member) => ({ id: member.id, data: added(member) })));
  }

  private meet(identity: Identity): Peers {
    const { machine } = this;
    const known: Acquaintance = {
      clusterId: this.clusterId,
      self: this.id,
      peerUrls: this.options.advertisePeerUrls,
      isMember: (id) => machine.membership.get(id) !== undefined,
      isRemoved: (id) => machine.membership.isRemoved(id),
      info: () => ({ clusterId: this.clusterId, members: machine.membership.list() }),
    };
    return new Peers(this.env, identity, known, {
      message: (message) => {
        if (message.type === 'MsgHeartbeat') this.lastLeader = message.from;
        this.raft.step(message);
        this.pump();
      },
      unreachable: (id) => this.raft.reportUnreachable(id),
      connected: () => this.boostFirstElection(),
      removed: () => machine.removed(),
      snapshotSent: (id, failed) => {
        this.raft.reportSnapshot(id, failed);
        this.pump();
      },
    });
  }

  start(): void {
    this.peers.start(this.options.listenPeer);
    // A single member needs no other vote, so it starts an election at once.
    if (this.machine.membership.list().length === 1) this.boostFirstElection();
    this.pump();
  }

  /** An election follows the silence of the last leader, so waiting for that member would only make the outage longer. */
  private canWin(name: string): boolean {
    return this.machine.membership.list().some((each) => each.name === name && each.id !== this.lastLeader);
  }

  private seek(id: MemberId, peerUrls: readonly string[]): void {
    const [url] = peerUrls;
    if (id !== this.id && url !== undefined) this.peers.set(id, addressOf(url));
  }

  /** Applies an entry that changes members. The membership already contains the change. */
  applyConfChange(change: ConfChange): Configuration {
    const configuration = this.raft.applyConfChange(change);
    for (const { type, id } of change.changes) {
      const member = this.machine.membership.get(id);
      if (member !== undefined) this.seek(id, member.peerUrls);
      else if (type === 'remove' && id !== this.id) this.peers.remove(id);
    }
    return configuration;
  }

  isActive(id: MemberId): boolean {
    return this.peers.isActive(id);
  }

  /** The member's last matching index. undefined: this member does not lead or does not know the other one. */
  matchOf(id: MemberId): number | undefined {
    const { role, progress } = this.raft.inspect();
    return role === 'leader' ? progress.get(id)?.match : undefined;
  }

  tick(): void {
    this.raft.tick();
    this.pump();
  }

  /** Shortens the first election time-out of a new member. Models EtcdServer's advanceTicks. */
  private boostFirstElection(): void {
    if (this.boosted) return;
    this.boosted = true;
    if (this.lead !== NONE) return;
    const ticks = Math.floor(this.options.election / this.options.heartbeat) - 2;
    for (let count = 0; count < ticks; count++) this.raft.tick();
  }

  /** Waits for a leader. The caller limits the time. */
  propose(proposal: Proposal): void {
    this.waiting.push(proposal);
    this.pump();
  }

  readIndex(context: string): void {
    this.raft.readIndex(context);
    this.pump();
  }

  transferLeader(to: MemberId): void {
    this.raft.transferLeader(to);
    this.pump();
  }

  get lead(): MemberId {
    return this.raft.inspect().lead;
  }

  get isLeader(): boolean {
    return this.raft.inspect().role === 'leader';
  }

  get term(): number {
    return this.raft.inspect().term;
  }

  get committed(): number {
    return this.raft.inspect().log.committed;
  }

  status(): RaftStatus {
    return this.raft.status();
  }

  /** Whether this member and others that have been connected since then form a majority. */
  hasQuorumSince(since: number): boolean {
    return this.connectedSince(since) > this.machine.membership.voters().length / 2;
  }

  /** Number of connected voters, including this member. */
  connectedSince(since: number): number {
    const voters = this.machine.membership.voters().map(({ id }) => id);
    return this.peers.countConnectedSince(since, voters) + (voters.includes(this.id) ? 1 : 0);
  }

  longestConnected(): MemberId | undefined {
    return this.peers.longestConnected(this.machine.membership.voters().map(({ id }) => id));
  }

  isConnectedSince(id: MemberId, since: number): boolean {
    return this.peers.isConnectedSince(id, since);
  }

  /** Works until a write must reach the disk. It never nests: its loop handles new work. */
  private pump(): void {
    if (this.pumping) return;
    this.pumping = true;
    while (!this.writing) {
      this.proposeWaiting();
      if (!this.raft.hasReady()) break;
      this.handle(this.raft.ready());
    }
    this.pumping = false;
  }

  /** Proposes all waiting entries together, so that they share one message and one write. */
  private proposeWaiting(): void {
    const { lead, leadTransferee } = this.raft.inspect();
    if (this.waiting.length === 0 || lead === NONE || leadTransferee !== NONE) return;
    const last = requestOf(this.waiting.at(-1)?.data ?? null);
    const batch = this.waiting.splice(0);
    this.env.because(last?.cause ?? this.env.cause(), () => this.raft.propose(batch));
  }

  private handle(ready: Ready): void {
    // The followers write at the same time as the leader.
    const sendFirst = this.leading;
    if (ready.softState !== undefined) this.machine.leadership(ready.softState);
    if (sendFirst) this.send(ready.messages);
    if (ready.committedEntries.length > 0) this.machine.apply(ready.committedEntries);
    if (ready.readStates.length > 0) this.machine.confirmReads(ready.readStates);
    if (!this.save(ready)) return;
    const finish = (): void => {
      if (!sendFirst) this.send(ready.messages);
      this.send(ready.messagesAfterPersist);
      if (ready.snapshot !== undefined) this.installed(ready.snapshot);
      this.raft.advance();
    };
    if (!ready.mustSync) {
      finish();
      this.maybeSnapshot();
      return;
    }
    this.writing = true;
    const since = this.env.uptime();
    this.env.disk.fsync(() => {
      this.writing = false;
      this.warnIfSlow(this.env.uptime() - since);
      const last = ready.entries.at(-1) ?? ready.snapshot;
      if (last !== undefined) this.trace.durable(last.index);
      if (ready.hardState !== undefined) this.trace.hardState(ready.hardState);
      finish();
      this.maybeSnapshot();
      this.pump();
    });
  }

  private warnIfSlow(took: Micros): void {
    if (took <= EXPECTED_FSYNC) return;
    const durations = { took: formatDuration(took), 'expected-duration': formatDuration(EXPECTED_FSYNC) };
    log(this.env, 'warn', 'wal/wal.go:844', 'slow fdatasync', durations);
  }

  /** Returns false and ends the process if the disk is full. The member must not confirm data that it cannot keep. */
  private save(ready: Ready): boolean {
    if (ready.snapshot !== undefined && !this.storage.saveSnapshot(ready.snapshot, []))
      return this.die('failed to save Raft snapshot');
    if (this.storage.save(ready.hardState, ready.entries)) return true;
    return this.die('failed to save Raft hard state and entries');
  }

  private die(message: string): false {
    log(this.env, 'fatal', 'etcdserver/raft.go:244', message, {
      error: `write ${this.storage.walPath}: no space left on device`,
    });
    this.env.exit(1);
    this.writing = true;
    return false;
  }

  private send(messages: readonly Message[]): void {
    for (const message of messages) {
      if (message.to === this.id) continue;
      if (message.type === 'MsgVoteResp' && !message.reject) this.trace.vote(message, this.term);
      const cause = causeOf(message);
      if (cause === undefined) this.peers.send(this.filled(message));
      else this.env.because(cause, () => this.peers.send(this.filled(message)));
    }
  }

  /** Creates a snapshot when it is sent, so that it contains all applied entries. */
  private filled(message: Message): Message {
    return message.type === 'MsgSnap' ? { ...message, snapshot: this.snapshot() } : message;
  }

  private snapshot(): Snapshot {
    return { ...this.position(), data: this.machine.keyspace.image() };
  }

  private position(): Omit<Snapshot, 'data'> {
    const { index, term } = this.machine.applied;
    return { index, term, configuration: this.raft.inspect().configuration };
  }

  private installed(snapshot: Snapshot): void {
    this.snapshotIndex = snapshot.index;
    this.machine.restore(snapshot);
    for (const { id, peerUrls } of this.machine.membership.list()) this.seek(id, peerUrls);
    this.peers.forgetRemoved();
    this.storage.forgetOld(snapshot);
  }

  /** Creates a snapshot after enough applied entries. */
  private maybeSnapshot(): void {
    const { applied } = this.machine;
    if (this.snapshotting || this.writing || applied.index - this.snapshotIndex <= this.options.snapshotCount) return;
    this.snapshotting = true;
    const snapshot: Snapshot = { ...this.position(), data: '' };
    this.snapshotIndex = snapshot.index;
    const { log } = this.raft.inspect();
    const tail = log.slice(snapshot.index + 1, log.stable, Number.MAX_SAFE_INTEGER);
    if (!this.storage.saveState(snapshot, this.machine.keyspace, tail)) {
      this.die('failed to save snapshot');
      return;
    }
    this.env.disk.fsync(() => {
      this.snapshotting = false;
      this.storage.forgetOld(snapshot);
      this.trace.snapshot(snapshot, 'made');
      const compactTo = Math.max(0, snapshot.index - this.options.snapshotCatchupEntries);
      // The entries stay in memory for a while, so that slow followers need no snapshot.
      this.raft.compact(snapshot, compactTo);
      if (compactTo > 0) this.trace.compacted(compactTo);
    });
  }

  private observe(event: RaftEvent): void {
    if (event.kind === 'role') this.leading = event.role === 'leader';
    this.trace.observe(event);
  }

  get isLearner(): boolean {
    return this.machine.membership.get(this.id)?.isLearner === true;
  }

  /** Observers know members by their published names. */
  tellMembers(): void {
    this.trace.configuration(this.raft.inspect().configuration);
  }
}

function added(member: Member): string {
  return encodeRequest({ id: '', op: { conf: { type: 'add', member } } });
}

/** The cause of the newest entry in the message. */
function causeOf(message: Message): string | undefined {
  if (message.type !== 'MsgApp' && message.type !== 'MsgProp') return undefined;
  const last = message.entries.at(-1);
  return last === undefined ? undefined : requestOf(last.data)?.cause;
}
