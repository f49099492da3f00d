// The request in a Raft entry of etcd. Models api/etcdserverpb/raft_internal.proto
import type {
  AlarmRequest,
  CompactRequest,
  DeleteRangeRequest,
  PutRequest,
  RequestOp,
  TxnRequest,
} from '../../../api/protocols/etcd.ts';
import { copyOf } from '../../../lib/copy-text.ts';
import { TextCache } from '../../../lib/text-cache.ts';
import type { Payload } from '../raft/types.ts';
import type { MemberChange } from './membership.ts';

export type Operation =
  | { readonly put: PutRequest }
  | { readonly deleteRange: DeleteRangeRequest }
  | { readonly txn: TxnRequest }
  | { readonly compact: CompactRequest }
  | { readonly leaseGrant: { readonly id: string; readonly ttl: number } }
  | { readonly leaseRevoke: { readonly id: string } }
  | { readonly member: MemberAttributes }
  | { readonly conf: MemberChange }
  | { readonly alarm: AlarmRequest };

/** Data that a member publishes after it has joined. */
export interface MemberAttributes {
  readonly id: string;
  readonly name: string;
  readonly clientUrls: readonly string[];
}

export interface InternalRequest {
  /** Unique id. The member that accepted the request recognises it by this id. */
  readonly id: string;
  readonly op: Operation;
  /** Cause id of the client's request. */
  readonly cause?: string;
  /** The client's address. */
  readonly by?: string;
}

/** The latest requests by their texts. Members in one thread decode a request once and keep one copy of its text. */
const recent = new TextCache<{ readonly text: string; readonly request: InternalRequest }>();

/** Values with a separator stay in the JSON. So do those with surrogates, because UTF-8 can't carry an unpaired one. */
export const NEEDS_ESCAPING = /[\t\n\ud800-\udfff]/;

/**
 * The payload of an entry: JSON followed by the request's values, each after a tab. The values aren't escaped, so the key space can keep
 * substrings of the log instead of copies.
 */
export function encodeRequest(request: InternalRequest): string {
  const values: string[] = [];
  const json = JSON.stringify(request, (key, value: unknown) => {
    if (key !== 'value' || typeof value !== 'string' || NEEDS_ESCAPING.test(value)) return value;
    values.push(value);
    return '';
  });
  return [json, ...values].join('\t');
}

/** An equal payload for the log to keep. `text` itself would keep the whole message or file that it was cut from in memory. */
export function detachedPayload(text: string): string {
  return recent.get(text)?.text ?? copyOf(text);
}

/** undefined: the empty entry of a new leader. */
export function requestOf(text: Payload): InternalRequest | undefined {
  if (text === null) return undefined;
  const known = recent.get(text);
  if (known !== undefined) return known.request;
  const [json = '', ...values] = text.split('\t');
  const request = JSON.parse(json) as InternalRequest;
  restoreValues(request, values);
  recent.set(text, { text, request });
  return request;
}

/** Puts the values back in the order in which `encodeRequest` took them out. A reviver would be several times slower. */
function restoreValues(part: unknown, values: string[]): void {
  if (typeof part !== 'object' || part === null) return;
  const members = part as Record<string, unknown>;
  for (const key of Object.keys(members)) {
    if (values.length === 0) return;
    if (key === 'value' && members[key] === '') members[key] = values.shift();
    else restoreValues(members[key], values);
  }
}

/** Describes the request for readers of the log. */
export function describe(request: InternalRequest): string {
  const { op } = request;
  if ('put' in op) return `put ${op.put.key}`;
  if ('deleteRange' in op) return `delete ${rangeText(op.deleteRange)}`;
  if ('txn' in op) return describeTxn(op.txn);
  if ('compact' in op) return `compact ${op.compact.revision}`;
  if ('leaseGrant' in op) return `lease grant ${op.leaseGrant.id}`;
  if ('leaseRevoke' in op) return `lease revoke ${op.leaseRevoke.id}`;
  if ('member' in op) return `member ${op.member.name}`;
  if ('alarm' in op) return `alarm ${op.alarm.action.toLowerCase()} ${op.alarm.alarm} ${op.alarm.memberId}`;
  return confText(op.conf);
}

function confText(change: MemberChange): string {
  if (change.type !== 'add') return `member ${change.type} ${change.id}`;
  const { id, name, isLearner, peerUrls } = change.member;
  return `member add ${name === '' ? id : name} ${peerUrls.join(',')}${isLearner ? ' as learner' : ''}`;
}

function describeTxn({ success }: TxnRequest): string {
  const writes = success.map(opText).filter((text) => text !== '');
  return writes.join(', ') || 'txn';
}

function opText(op: RequestOp): string {
  if ('put' in op) return `put ${op.put.key}`;
  if ('deleteRange' in op) return `delete ${rangeText(op.deleteRange)}`;
  return 'txn' in op ? describeTxn(op.txn) : '';
}

function rangeText({ key, rangeEnd }: DeleteRangeRequest): string {
  return rangeEnd === undefined || rangeEnd === '' ? key : `${key}..${rangeEnd === '\0' ? '' : rangeEnd}`;
}
