// The members according to the applied entries. Models server/etcdserver/api/membership (cluster.go)
import type { Member } from '../../../api/protocols/etcd.ts';
import { sortBy } from '../../../lib/order.ts';
import { etcdFailure } from '../errors.ts';
import type { ConfChange } from '../raft/types.ts';

/** The content of an entry that changes a member. */
export type MemberChange =
  | { readonly type: 'add'; readonly member: Member }
  | { readonly type: 'promote'; readonly id: string }
  | { readonly type: 'remove'; readonly id: string }
  | { readonly type: 'update'; readonly id: string; readonly peerUrls: readonly string[] };

export interface MembershipImage {
  readonly members: readonly Member[];
  readonly removed: readonly string[];
}

export class Membership {
  private readonly byId = new Map<string, Member>();
  /** Ids are never reused. */
  private readonly gone = new Set<string>();

  constructor(image: MembershipImage = { members: [], removed: [] }) {
    for (const member of image.members) this.byId.set(member.id, member);
    for (const id of image.removed) this.gone.add(id);
  }

  get(id: string): Member | undefined {
    return this.byId.get(id);
  }

  isRemoved(id: string): boolean {
    return this.gone.has(id);
  }

  /** Sorted by id. */
  list(): Member[] {
    return sortBy(this.byId.values(), ({ id }) => id.padStart(16, '0'));
  }

  voters(): Member[] {
    return this.list().filter(({ isLearner }) => !isLearner);
  }

  image(): MembershipImage {
    return { members: this.list(), removed: [...this.gone].sort() };
  }

  /** Throws upstream's errors. Every member gets the same result, because it checks when it applies the entry. */
  validate(change: MemberChange, maxLearners: number): void {
    if (change.type === 'add') return this.validateNew(change.member, maxLearners);
    const member = this.byId.get(change.id);
    if (member === undefined) throw etcdFailure('memberNotFound');
    if (change.type === 'promote' && !member.isLearner) throw etcdFailure('memberNotLearner');
    if (change.type === 'update' && this.taken(change.peerUrls, change.id)) throw etcdFailure('peerUrlExists');
  }

  private validateNew(member: Member, maxLearners: number): void {
    if (this.gone.has(member.id)) throw etcdFailure('memberNotFound');
    if (this.byId.has(member.id)) throw etcdFailure('memberExists');
    if (this.taken(member.peerUrls, member.id)) throw etcdFailure('peerUrlExists');
    const learners = this.byId.size - this.voters().length;
    if (member.isLearner && learners + 1 > maxLearners) throw etcdFailure('tooManyLearners');
  }

  private taken(peerUrls: readonly string[], except: string): boolean {
    return [...this.byId.values()].some(
      (other) => other.id !== except && other.peerUrls.some((url) => peerUrls.includes(url)),
    );
  }

  apply(change: MemberChange): void {
    if (change.type === 'add') {
      this.byId.set(change.member.id, change.member);
      return;
    }
    const member = this.byId.get(change.id);
    if (member === undefined) return;
    if (change.type === 'promote') this.byId.set(change.id, { ...member, isLearner: false });
    else if (change.type === 'update') this.byId.set(change.id, { ...member, peerUrls: change.peerUrls });
    else {
      this.byId.delete(change.id);
      this.gone.add(change.id);
    }
  }

  /** Stores the data that a member publishes after it has joined. */
  publish(id: string, name: string, clientUrls: readonly string[]): void {
    const member = this.byId.get(id);
    if (member !== undefined) this.byId.set(id, { ...member, name, clientUrls });
  }

  /** Whether the running members remain a quorum with one more voter that is down. */
  isReadyToAddVoter(): boolean {
    const voters = this.voters();
    const started = voters.filter(isStarted).length;
    // A single member has no quorum to lose.
    return (started === 1 && voters.length === 1) || started >= Math.floor((voters.length + 1) / 2) + 1;
  }

  isReadyToRemoveVoter(id: string): boolean {
    const others = this.voters().filter((member) => member.id !== id);
    return others.filter(isStarted).length >= Math.floor(others.length / 2) + 1;
  }

  /** The learner counts as a started member. */
  isReadyToPromote(): boolean {
    const voters = this.voters();
    return voters.filter(isStarted).length + 1 >= Math.floor((voters.length + 1) / 2) + 1;
  }
}

export function isStarted({ name }: Member): boolean {
  return name !== '';
}

export function confChangeOf(change: MemberChange): ConfChange {
  switch (change.type) {
    case 'add':
      return {
        transition: 'auto',
        changes: [{ type: change.member.isLearner ? 'add-learner' : 'add-voter', id: change.member.id }],
      };
    case 'promote':
      return { transition: 'auto', changes: [{ type: 'add-voter', id: change.id }] };
    default:
      return { transition: 'auto', changes: [{ type: change.type, id: change.id }] };
  }
}
