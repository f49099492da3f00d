// Types of the Raft state machine. Models go.etcd.io/raft/v3 (raftpb and Ready).

export type MemberId = string;
/** No member: an unknown leader or an unused vote. */
export const NONE: MemberId = '';

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The content of an entry, which Raft does not interpret. A new leader's first entry is empty. */
export type Payload = string | null;

/** A payload to replicate. Flow control uses its size. */
export interface Proposal {
  readonly data: Payload;
  readonly size: number;
  /** The entry changes the configuration when it is applied. */
  readonly change?: ConfChange;
}

export interface ConfChangeSingle {
  readonly type: 'add-voter' | 'add-learner' | 'remove' | 'update';
  /** NONE: no effect. The owner uses it for a change that it refuses. */
  readonly id: MemberId;
}

/** Models raftpb.ConfChangeV2. No changes: leave the joint configuration. */
export interface ConfChange {
  /** auto: joint only if more than one voter changes. explicit: a client must ask to leave. */
  readonly transition: 'auto' | 'joint-implicit' | 'joint-explicit';
  readonly changes: readonly ConfChangeSingle[];
}

export interface Entry extends Proposal {
  readonly term: number;
  readonly index: number;
}

export interface HardState {
  readonly term: number;
  readonly vote: MemberId;
  readonly commit: number;
}

export interface SoftState {
  readonly lead: MemberId;
  readonly role: Role;
}

/** The voters of the cluster. During a joint change, `outgoing` holds the old voters. Learners receive entries but do not vote. */
export interface Configuration {
  readonly voters: readonly MemberId[];
  readonly outgoing: readonly MemberId[];
  readonly learners: readonly MemberId[];
  /** Old voters that become learners after the joint change. */
  readonly learnersNext: readonly MemberId[];
  /** The leader ends the joint configuration by itself. */
  readonly autoLeave: boolean;
}

export interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly configuration: Configuration;
  readonly data: string;
}

interface Envelope {
  readonly from: MemberId;
  readonly to: MemberId;
  /** 0 in a client's requests: proposals, reads, transfers. */
  readonly term: number;
}

export type MessageBody =
  | { readonly type: 'MsgProp'; readonly entries: readonly Proposal[] }
  | {
      readonly type: 'MsgApp';
      /** The entry before `entries`. */
      readonly index: number;
      readonly logTerm: number;
      readonly entries: readonly Entry[];
      readonly commit: number;
    }
  | {
      readonly type: 'MsgAppResp';
      readonly index: number;
      readonly reject: boolean;
      /** With `reject`: the index where the logs may agree, and the term of that entry. */
      readonly rejectHint: number;
      readonly logTerm: number;
    }
  | { readonly type: 'MsgHeartbeat'; readonly commit: number; readonly context: string }
  | { readonly type: 'MsgHeartbeatResp'; readonly context: string }
  | {
      readonly type: 'MsgVote' | 'MsgPreVote';
      readonly index: number;
      readonly logTerm: number;
      /** The leader requested this election, so leases do not delay it. */
      readonly transfer: boolean;
    }
  | { readonly type: 'MsgVoteResp' | 'MsgPreVoteResp'; readonly reject: boolean }
  | { readonly type: 'MsgSnap'; readonly snapshot: Snapshot }
  | { readonly type: 'MsgTransferLeader'; readonly transferee: MemberId }
  | { readonly type: 'MsgTimeoutNow' }
  | { readonly type: 'MsgReadIndex'; readonly context: string }
  | { readonly type: 'MsgReadIndexResp'; readonly index: number; readonly context: string };

export type Message = Envelope & MessageBody;
export type MessageOf<T extends Message['type']> = Extract<Message, { readonly type: T }>;

/** The read with this context can be answered after everything up to `index` is applied. */
export interface ReadState {
  readonly index: number;
  readonly context: string;
}

/** Work for the owner. See `Raft.ready`. */
export interface Ready {
  readonly softState: SoftState | undefined;
  readonly hardState: HardState | undefined;
  readonly snapshot: Snapshot | undefined;
  /** Entries to write. They replace the log from the first one's index on. */
  readonly entries: readonly Entry[];
  readonly committedEntries: readonly Entry[];
  readonly readStates: readonly ReadState[];
  /** A leader may send these during the write, other members only after hardState and entries are on disk. */
  readonly messages: readonly Message[];
  /** These messages promise the written data, so they wait for the disk. */
  readonly messagesAfterPersist: readonly Message[];
  readonly mustSync: boolean;
}

export type ProposalResult = 'accepted' | 'forwarded' | 'dropped';

/** Events for the page and the safety checks. */
export type RaftEvent =
  | { readonly kind: 'role'; readonly role: Role; readonly term: number; readonly lead: MemberId }
  | { readonly kind: 'election-timer'; readonly ticks: number }
  | { readonly kind: 'append'; readonly entries: readonly Entry[] }
  | { readonly kind: 'commit'; readonly index: number }
  | { readonly kind: 'configuration'; readonly configuration: Configuration }
  | { readonly kind: 'snapshot'; readonly index: number; readonly term: number };

export interface RaftConfig {
  readonly id: MemberId;
  readonly configuration: Configuration;
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly maxSizePerMessage: number;
  readonly maxInflightMessages: number;
  /** Raft drops proposals above this number of uncommitted bytes. */
  readonly maxUncommittedSize: number;
  /** A leader that is removed or demoted steps down at once. Default: its owner stops it. */
  readonly stepDownOnRemoval?: boolean;
  /** Returns an integer in [0, limit). */
  readonly random: (limit: number, term: number) => number;
  /** False: the member does not become a candidate of this term before its next time-out. */
  readonly mayCampaign?: (term: number) => boolean;
  readonly observe?: (event: RaftEvent) => void;
  /** Models raft.Logger. `source`: the place in upstream's raft.go. */
  readonly log?: (level: 'info' | 'warn', source: string, text: string) => void;
}

/** The data that a member reads from its disk at start. */
export interface Restored {
  readonly hardState: HardState;
  readonly snapshot: Snapshot | undefined;
  readonly entries: readonly Entry[];
  /** Last index that the state machine contains. */
  readonly applied: number;
}
