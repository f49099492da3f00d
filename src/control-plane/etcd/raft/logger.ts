// Raft's log messages as in go.etcd.io/raft/v3 v3.6.0.
import type { RaftLog } from './log.ts';
import { NONE } from './types.ts';
import type { MessageOf, RaftConfig } from './types.ts';

type VoteRequest = MessageOf<'MsgVote' | 'MsgPreVote'>;

interface Speaker {
  readonly id: string;
  readonly config: Pick<RaftConfig, 'log'>;
}

interface Voter extends Speaker {
  readonly term: number;
  readonly vote: string;
  readonly log: RaftLog;
}

/** `line`: the line in raft.go. */
export function log(core: Speaker, line: number, text: string, level: 'info' | 'warn' = 'info'): void {
  core.config.log?.(level, `raft.go:${line}`, `${core.id} ${text}`);
}

/** `what` describes the decision: `cast MsgVote for`, `ignored MsgPreVote from`. */
export function logVote(core: Voter, line: number, what: string, request: VoteRequest, why = ''): void {
  const vote = core.vote === NONE ? '0' : core.vote;
  const own = `[logterm: ${core.log.lastTerm()}, index: ${core.log.lastIndex()}, vote: ${vote}]`;
  const theirs = `[logterm: ${request.logTerm}, index: ${request.index}]`;
  log(core, line, `${own} ${what} ${request.from} ${theirs} at term ${core.term}${why}`);
}
