/**
 * etcd's v3 API on the simulated network: JSON over `POST /<service>/<method>` (sim/net/http), with keys and values as plain strings. Names
 * follow api/etcdserverpb/rpc.proto. Errors answer 4xx or 5xx with an EtcdError body.
 */
export const EtcdPaths = {
  range: '/etcdserverpb.KV/Range',
  put: '/etcdserverpb.KV/Put',
  deleteRange: '/etcdserverpb.KV/DeleteRange',
  txn: '/etcdserverpb.KV/Txn',
  compact: '/etcdserverpb.KV/Compact',
  /** A stream. The client sends WatchRequest, and the server sends WatchResponse. */
  watch: '/etcdserverpb.Watch/Watch',
  leaseGrant: '/etcdserverpb.Lease/LeaseGrant',
  leaseRevoke: '/etcdserverpb.Lease/LeaseRevoke',
  leaseKeepAlive: '/etcdserverpb.Lease/LeaseKeepAlive',
  leaseTimeToLive: '/etcdserverpb.Lease/LeaseTimeToLive',
  leaseLeases: '/etcdserverpb.Lease/LeaseLeases',
  memberList: '/etcdserverpb.Cluster/MemberList',
  memberAdd: '/etcdserverpb.Cluster/MemberAdd',
  memberRemove: '/etcdserverpb.Cluster/MemberRemove',
  memberUpdate: '/etcdserverpb.Cluster/MemberUpdate',
  memberPromote: '/etcdserverpb.Cluster/MemberPromote',
  status: '/etcdserverpb.Maintenance/Status',
  moveLeader: '/etcdserverpb.Maintenance/MoveLeader',
  hashKv: '/etcdserverpb.Maintenance/HashKV',
  alarm: '/etcdserverpb.Maintenance/Alarm',
  defragment: '/etcdserverpb.Maintenance/Defragment',
  /** Answers a SnapshotResponse. Upstream streams it in pieces. */
  snapshot: '/etcdserverpb.Maintenance/Snapshot',
  health: '/health',
} as const;

/** `code` is the name of a gRPC code: Unavailable, DeadlineExceeded, OutOfRange, InvalidArgument, NotFound, FailedPrecondition. */
export interface EtcdError {
  readonly code: string;
  /** etcd's text, such as "etcdserver: request timed out". */
  readonly message: string;
}

export interface ResponseHeader {
  readonly clusterId: string;
  readonly memberId: string;
  readonly revision: number;
  readonly raftTerm: number;
}

/** The revision of a new store's first write, and so of every object from a snapshot of a real cluster. */
export const FIRST_REVISION = 2;

export interface KeyValue {
  readonly key: string;
  readonly value: string;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  /** Lease id in hexadecimal, as etcdctl prints it. Absent: no lease. */
  readonly lease?: string;
}

/** `rangeEnd`: absent for one key, "\0" for every key from `key` on, otherwise the end of [key, rangeEnd). */
export interface RangeRequest {
  readonly key: string;
  readonly rangeEnd?: string;
  readonly limit?: number;
  readonly revision?: number;
  readonly sortOrder?: 'NONE' | 'ASCEND' | 'DESCEND';
  readonly sortTarget?: 'KEY' | 'VERSION' | 'CREATE' | 'MOD' | 'VALUE';
  readonly serializable?: boolean;
  readonly keysOnly?: boolean;
  readonly countOnly?: boolean;
  /** Not upstream's, and only in a transaction: asks for `deleted` of all keys with this prefix. */
  readonly deletedWith?: string;
}
export interface RangeResponse {
  readonly header: ResponseHeader;
  readonly kvs: readonly KeyValue[];
  readonly more: boolean;
  readonly count: number;
  readonly deleted?: Deleted;
}
/** Not upstream's. etcd counts the deletions of keys without a lease, because the names and uids of new objects depend on them. */
export interface Deleted {
  readonly counts: readonly (readonly [key: string, deletions: number])[];
  /** How often the data went through `snapshot restore`. */
  readonly restores: number;
}
export interface PutRequest {
  readonly key: string;
  readonly value: string;
  readonly lease?: string;
  readonly prevKv?: boolean;
  readonly ignoreValue?: boolean;
  readonly ignoreLease?: boolean;
}
export interface PutResponse {
  readonly header: ResponseHeader;
  readonly prevKv?: KeyValue;
}
export interface DeleteRangeRequest {
  readonly key: string;
  readonly rangeEnd?: string;
  readonly prevKv?: boolean;
}
export interface DeleteRangeResponse {
  readonly header: ResponseHeader;
  readonly deleted: number;
  readonly prevKvs: readonly KeyValue[];
}
export interface Compare {
  readonly key: string;
  readonly rangeEnd?: string;
  /** DELETIONS and RESTORES are not upstream's. See `Deleted`. */
  readonly target: 'VERSION' | 'CREATE' | 'MOD' | 'VALUE' | 'LEASE' | 'DELETIONS' | 'RESTORES';
  readonly result: 'EQUAL' | 'GREATER' | 'LESS' | 'NOT_EQUAL';
  readonly value: number | string;
}
export type RequestOp =
  | { readonly range: RangeRequest }
  | { readonly put: PutRequest }
  | { readonly deleteRange: DeleteRangeRequest }
  | { readonly txn: TxnRequest };
export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure: readonly RequestOp[];
}
export type ResponseOp =
  | { readonly range: RangeResponse }
  | { readonly put: PutResponse }
  | { readonly deleteRange: DeleteRangeResponse }
  | { readonly txn: TxnResponse };
export interface TxnResponse {
  readonly header: ResponseHeader;
  readonly succeeded: boolean;
  readonly responses: readonly ResponseOp[];
}
export interface CompactRequest {
  readonly revision: number;
  readonly physical?: boolean;
}
export type WatchRequest =
  | { readonly create: WatchCreateRequest }
  | { readonly cancel: { readonly watchId: number } }
  | { readonly progress: Record<string, never> };
export interface WatchCreateRequest {
  readonly watchId: number;
  readonly key: string;
  readonly rangeEnd?: string;
  readonly startRevision?: number;
  readonly prevKv?: boolean;
  readonly progressNotify?: boolean;
  readonly filters?: readonly ('NOPUT' | 'NODELETE')[];
}
export interface WatchResponse {
  readonly header: ResponseHeader;
  readonly watchId: number;
  readonly created?: boolean;
  readonly canceled?: boolean;
  readonly cancelReason?: string;
  /** Set if the watch was cancelled because `startRevision` is compacted. */
  readonly compactRevision?: number;
  readonly events: readonly WatchEvent[];
}
export interface WatchEvent {
  readonly type: 'PUT' | 'DELETE';
  /** For DELETE, only key and modRevision are valid. */
  readonly kv: KeyValue;
  readonly prevKv?: KeyValue;
  /** Cause id of the write. Components that react to the event pass it on. */
  readonly cause?: string;
}
export interface LeaseGrantRequest {
  /** Seconds. */
  readonly ttl: number;
  readonly id?: string;
}
export interface LeaseGrantResponse {
  readonly header: ResponseHeader;
  readonly id: string;
  readonly ttl: number;
}
export interface LeaseTimeToLiveResponse {
  readonly header: ResponseHeader;
  readonly id: string;
  /** -1: the lease does not exist. */
  readonly ttl: number;
  readonly grantedTtl: number;
  readonly keys: readonly string[];
}
export interface Member {
  /** Hexadecimal, as etcdctl prints it. */
  readonly id: string;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}
export interface MemberListRequest {
  /** Default true: the answer needs a quorum. */
  readonly linearizable?: boolean;
}
export interface MemberListResponse {
  readonly header: ResponseHeader;
  readonly members: readonly Member[];
}
export interface MemberAddResponse extends MemberListResponse {
  readonly member: Member;
}
export type AlarmType = 'NONE' | 'NOSPACE' | 'CORRUPT';
export interface AlarmMember {
  readonly memberId: string;
  readonly alarm: AlarmType;
}
/** A `memberId` of '0' or '' and the alarm NONE mean all. */
export interface AlarmRequest extends AlarmMember {
  readonly action: 'GET' | 'ACTIVATE' | 'DEACTIVATE';
}
export interface AlarmResponse {
  readonly header: ResponseHeader;
  readonly alarms: readonly AlarmMember[];
}
export interface SnapshotResponse {
  readonly header: ResponseHeader;
  readonly version: string;
  /** A whole snapshot file. See `snapshotFile`. */
  readonly blob: string;
}
export interface HashKvResponse {
  readonly header: ResponseHeader;
  readonly hash: number;
  readonly compactRevision: number;
  readonly hashRevision: number;
}
export interface StatusResponse {
  readonly header: ResponseHeader;
  readonly version: string;
  /** Bytes. */
  readonly dbSize: number;
  readonly dbSizeInUse: number;
  readonly leader: string;
  readonly raftIndex: number;
  readonly raftAppliedIndex: number;
  readonly raftTerm: number;
  readonly isLearner: boolean;
  readonly errors: readonly string[];
  /** Limit of the backend's size in bytes. */
  readonly dbSizeQuota: number;
}
