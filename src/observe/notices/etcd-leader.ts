import type { TraceEvent } from '../../sim/trace.ts';

export interface Leader {
  readonly host: string;
  readonly term: number;
}

export const LEADER_RECORDS = ['raft.role', 'host', 'process'] as const;

/** Follows the member of etcd that leads and runs. */
export class EtcdLeader {
  /** The last member that won an election. */
  last: Leader | undefined;
  #process = '';
  #leads = false;
  #paused = false;

  get works(): boolean {
    return this.#leads && !this.#paused;
  }

  see(event: TraceEvent): void {
    if (event.kind === 'note' && event.note.type === 'raft.role') {
      const { member, role, term } = event.note;
      // After a restore, terms start again.
      if (role === 'leader' && (!this.works || term > (this.last?.term ?? 0))) {
        this.last = { host: event.source.split('/')[0] ?? member, term };
        this.#process = event.source;
        this.#leads = true;
        this.#paused = false;
      } else if (event.source === this.#process) this.#leads = role === 'leader';
    } else if (
      (event.kind === 'host' && event.host === this.last?.host) ||
      (event.kind === 'process' && event.process === this.#process)
    ) {
      this.#paused = event.state === 'paused';
      if (event.state === 'off' || event.state === 'exited') this.#leads = false;
    }
  }
}
