// Applies committed entries to keys, leases and members. Models server/etcdserver/apply
import { FIRST_REVISION, type AlarmMember, type ResponseHeader } from '../../../api/protocols/etcd.ts';
import { EtcdFailure, etcdFailure } from '../errors.ts';
import { applyDeleteRange, applyLeaseRevoke, applyPut, applyTxn } from '../mvcc/apply.ts';
import type { HeaderOf } from '../mvcc/apply.ts';
import { Lessor } from '../mvcc/lessor.ts';
import type { LeaseImage } from '../mvcc/lessor.ts';
import type { Change } from '../mvcc/revision.ts';
import { Store } from '../mvcc/store.ts';
import type { StoreImage } from '../mvcc/store.ts';
import { WatchHub } from '../mvcc/watch.ts';
import { Alarms, needsSpace } from './alarms.ts';
import { Membership } from './membership.ts';
import type { MemberChange, MembershipImage } from './membership.ts';
import { NEEDS_ESCAPING, type InternalRequest } from './request.ts';

export type Outcome = { readonly response: object } | { readonly failure: EtcdFailure };

/** The first line of an image. The changes of keys follow, one line each. */
interface Head extends Omit<StoreImage, 'changes'> {
  readonly leases: readonly LeaseImage[];
  readonly membership: MembershipImage;
  readonly alarms: readonly AlarmMember[];
}

export interface AppliedRequest {
  readonly outcome: Outcome;
  readonly changes: readonly Change[];
}

export class Keyspace {
  store = new Store();
  lessor: Lessor;
  membership = new Membership();
  alarms = new Alarms();
  readonly hub = new WatchHub(this.store);
  private readonly minLeaseTtl: number;
  private readonly maxLearners: number;
  private readonly header: HeaderOf;

  constructor(minLeaseTtl: number, maxLearners: number, header: HeaderOf) {
    this.maxLearners = maxLearners;
    this.minLeaseTtl = minLeaseTtl;
    this.lessor = new Lessor(minLeaseTtl);
    this.header = header;
  }

  /** `now` only starts the timers of leases. It does not affect the replicated state. */
  apply(request: InternalRequest, now: number): AppliedRequest {
    try {
      return this.perform(request, now);
    } catch (error) {
      if (!(error instanceof EtcdFailure)) throw error;
      return { outcome: { failure: error }, changes: [] };
    }
  }

  private perform({ op, cause }: InternalRequest, now: number): AppliedRequest {
    const none: readonly Change[] = [];
    if (this.alarms.noSpace && needsSpace(op)) throw etcdFailure('noSpace');
    if ('put' in op) return applied(applyPut(this, op.put, cause, this.header));
    if ('deleteRange' in op) return applied(applyDeleteRange(this, op.deleteRange, cause, this.header));
    if ('txn' in op) return applied(applyTxn(this, op.txn, cause, this.header));
    if ('compact' in op) {
      this.store.compact(op.compact.revision);
      return { outcome: { response: { header: this.headerNow() } }, changes: none };
    }
    if ('leaseGrant' in op) {
      const { id } = op.leaseGrant;
      const ttl = this.lessor.grant(id, op.leaseGrant.ttl, now);
      return { outcome: { response: { header: this.headerNow(), id, ttl } }, changes: none };
    }
    if ('leaseRevoke' in op) {
      const changes = applyLeaseRevoke(this, op.leaseRevoke.id, cause);
      return { outcome: { response: { header: this.headerNow() } }, changes };
    }
    if ('alarm' in op) {
      const alarms = this.alarms.apply(op.alarm);
      return { outcome: { response: { header: this.headerNow(), alarms } }, changes: none };
    }
    if ('conf' in op) {
      this.membership.validate(op.conf, this.maxLearners);
      this.membership.apply(op.conf);
      return { outcome: { response: this.membersAfter(op.conf) }, changes: none };
    }
    const { id, name, clientUrls } = op.member;
    this.membership.publish(id, name, clientUrls);
    return { outcome: { response: {} }, changes: none };
  }

  private membersAfter(change: MemberChange): object {
    const answer = { header: this.headerNow(), members: this.membership.list() };
    return change.type === 'add' ? { ...answer, member: change.member } : answer;
  }

  private headerNow(): ResponseHeader {
    return this.header(this.store.revision);
  }

  get revision(): number {
    return this.store.revision;
  }

  get compactRevision(): number {
    return this.store.compactRevision;
  }

  image(): string {
    return this.head() + this.store.changesBetween(0, this.revision).map(jsonRow).join('');
  }

  /** The state without its keys. */
  head(): string {
    const { revision, compactRevision } = this.store;
    const head: Head = {
      revision,
      compactRevision,
      deleted: this.store.deletedWith(''),
      leases: this.lessor.image(),
      membership: this.membership.image(),
      alarms: this.alarms.list(),
    };
    return JSON.stringify(head);
  }

  /** The changes after a revision, for the backend file. Each has a line of its own. */
  rowsAfter(revision: number): string {
    let rows = '';
    for (const change of this.store.changesBetween(revision + 1, this.revision)) rows += sharedRow(change);
    return rows;
  }

  restore(data: string): void {
    const { head, rows } = splitImage(data);
    const { revision, compactRevision, deleted, leases, membership, alarms } = head;
    const changes = rows.split('\n').slice(1).map(parseRow);
    this.store = Store.fromImage({ revision, compactRevision, changes, deleted });
    const attached: [string, string][] = [];
    for (const { key, lease } of this.store.range('\0', '\0').kvs) if (lease !== undefined) attached.push([key, lease]);
    this.lessor = Lessor.fromImage(this.minLeaseTtl, leases, attached);
    this.membership = new Membership(membership);
    this.alarms = new Alarms(alarms);
    this.hub.restore(this.store);
  }
}

function applied({
  response,
  changes,
}: {
  readonly response: object;
  readonly changes: readonly Change[];
}): AppliedRequest {
  return { outcome: { response }, changes };
}

/** The keys of an old cluster for the members of a new one. `bump`: increases the revisions and compacts the old ones. */
export function restoredImage(data: string, membership: MembershipImage, bump: number): string {
  const { head, rows } = splitImage(data);
  const revision = head.revision + bump;
  const compactRevision = bump > 0 ? revision : head.compactRevision;
  const deleted = { counts: head.deleted?.counts ?? [], restores: (head.deleted?.restores ?? 0) + 1 };
  const restored: Head = { ...head, revision, compactRevision, deleted, membership };
  return JSON.stringify(restored) + rows;
}

/** The image of a store that holds these values at its first revision and has no members yet. */
export function imageOfKeys(values: ReadonlyMap<string, string>): string {
  const main = FIRST_REVISION;
  const rows = [...values].map(([key, value], sub) => {
    const kv = { key, value, createRevision: main, modRevision: main, version: 1 };
    return jsonRow({ main, sub, key, kv, cause: undefined });
  });
  const membership = { members: [], removed: [] };
  const head: Head = { revision: main, compactRevision: 0, leases: [], membership, alarms: [] };
  return JSON.stringify(head) + rows.join('');
}

function jsonRow(change: Change): string {
  return `\n${JSON.stringify(change)}`;
}

/** Puts the value after a tab, unescaped, so that the row shares it with the store. Otherwise each member would keep a copy of all history. */
function sharedRow(change: Change): string {
  const { kv } = change;
  if (kv === undefined || NEEDS_ESCAPING.test(kv.value)) return jsonRow(change);
  return `${jsonRow({ ...change, kv: { ...kv, value: '' } })}\t${kv.value}`;
}

function parseRow(row: string): Change {
  const [json = '', value] = row.split('\t');
  const change = JSON.parse(json) as Change;
  return change.kv === undefined || value === undefined ? change : { ...change, kv: { ...change.kv, value } };
}

/** Reads an `image` from this or another member. */
function splitImage(data: string): { readonly head: Head; readonly rows: string } {
  const line = data.indexOf('\n');
  const end = line < 0 ? data.length : line;
  return { head: JSON.parse(data.slice(0, end)) as Head, rows: data.slice(end) };
}
