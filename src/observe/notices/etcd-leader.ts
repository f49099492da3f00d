import { KUBELET_CONFIG } from '../../api/node-paths.ts';
import type { TraceEvent } from '../../sim/trace.ts';

export interface Leader {
  readonly host: string;
  readonly term: number;
}

export const LEADER_RECORDS = ['raft.role', 'host', 'process', 'file'] as const;

/**
 * Tracks whether etcd has a working leader. The states are:
 *
 * - No leader yet: `last` is undefined. Resetting the last leader's machine returns to this state.
 * - Leading: `last` won an election and is running. `works` is true only in this state.
 * - Paused: its process or machine is paused. When it resumes it is leading again, unless another member has won since.
 * - Lost: it stepped down, exited or lost power. `last` keeps naming it until the next election is won.
 */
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
    } else if (event.kind === 'file') {
      if (!this.works && event.host === this.last?.host && event.path === KUBELET_CONFIG && !event.exists)
        this.last = undefined;
    } else if (
      (event.kind === 'host' && event.host === this.last?.host) ||
      (event.kind === 'process' && event.process === this.#process)
    ) {
      this.#paused = event.state === 'paused';
      if (event.state === 'off' || event.state === 'exited') this.#leads = false;
    }
  }
}
