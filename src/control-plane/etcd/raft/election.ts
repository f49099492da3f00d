// Ticks, campaigns and votes. Models go.etcd.io/raft/v3 (raft.go).
import {
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  becomePreCandidate,
  hasUnappliedChange,
  promotable,
  send,
} from './core.ts';
import type { Core } from './core.ts';
import { log, logVote } from './logger.ts';
import { isVoter, membersOf, voteResult } from './quorum.ts';
import { broadcastAppend, broadcastHeartbeat } from './replication.ts';
import { NONE } from './types.ts';
import type { MessageOf } from './types.ts';

type Campaign = 'pre-election' | 'election' | 'transfer';

export function tick(core: Core): void {
  if (core.role === 'leader') tickHeartbeat(core);
  else tickElection(core);
}

function tickElection(core: Core): void {
  core.electionElapsed++;
  if (!promotable(core) || core.electionElapsed < core.randomizedElectionTimeout) return;
  core.electionElapsed = 0;
  hup(core);
}

function tickHeartbeat(core: Core): void {
  core.heartbeatElapsed++;
  core.electionElapsed++;
  if (core.electionElapsed >= core.config.electionTicks) {
    core.electionElapsed = 0;
    if (core.config.checkQuorum) checkQuorum(core);
    // A transfer ends after one election time-out.
    core.leadTransferee = NONE;
  }
  if (core.role !== 'leader' || core.heartbeatElapsed < core.config.heartbeatTicks) return;
  core.heartbeatElapsed = 0;
  broadcastHeartbeat(core, core.readOnly.lastContext());
}

/** A leader steps down if it has not heard from a majority within an election time-out. */
function checkQuorum(core: Core): void {
  const active = new Map([...core.progress].map(([id, progress]) => [id, id === core.id || progress.recentActive]));
  if (voteResult(core.configuration, active) !== 'won') {
    log(core, 1286, 'stepped down to follower since quorum is not active', 'warn');
    becomeFollower(core, core.term, NONE);
  }
  for (const [id, progress] of core.progress) if (id !== core.id) progress.recentActive = false;
}

export function hup(core: Core, kind: Campaign = core.config.preVote ? 'pre-election' : 'election'): void {
  if (core.role === 'leader' || !promotable(core) || hasUnappliedChange(core)) return;
  log(core, 988, `is starting a new election at term ${core.term}`);
  campaign(core, kind);
}

function campaign(core: Core, kind: Campaign): void {
  if (kind === 'election' && core.config.mayCampaign?.(core.term + 1) === false) return core.votes.clear();
  const preVote = kind === 'pre-election';
  if (preVote) becomePreCandidate(core);
  else becomeCandidate(core);
  // A pre-vote asks about the next term.
  const term = preVote ? core.term + 1 : core.term;
  for (const id of membersOf(core.configuration)) {
    if (!isVoter(core.configuration, id)) continue;
    if (id === core.id) {
      send(core, id, { type: preVote ? 'MsgPreVoteResp' : 'MsgVoteResp', reject: false }, term);
      continue;
    }
    const type = preVote ? 'MsgPreVote' : 'MsgVote';
    const body = { index: core.log.lastIndex(), logTerm: core.log.lastTerm(), transfer: kind === 'transfer' };
    const last = `[logterm: ${body.logTerm}, index: ${body.index}]`;
    log(core, 1065, `${last} sent ${type} request to ${id} at term ${core.term}`);
    send(core, id, { type, ...body }, term);
  }
}

/** Returns true if the leader is alive for this member. The candidate then gets no answer. */
export function inLease(core: Core, message: MessageOf<'MsgVote' | 'MsgPreVote'>): boolean {
  const { checkQuorum, electionTicks } = core.config;
  return !message.transfer && checkQuorum && core.lead !== NONE && core.electionElapsed < electionTicks;
}

export function handleVoteRequest(core: Core, message: MessageOf<'MsgVote' | 'MsgPreVote'>): void {
  const preVote = message.type === 'MsgPreVote';
  const free =
    core.vote === message.from || (core.vote === NONE && core.lead === NONE) || (preVote && message.term > core.term);
  const granted = free && core.log.isUpToDate(message.index, message.logTerm);
  const type = preVote ? 'MsgPreVoteResp' : 'MsgVoteResp';
  if (granted) {
    logVote(core, 1227, `cast ${message.type} for`, message);
    // The answer to a pre-vote carries the requested term, because this member's own term may be older.
    send(core, message.from, { type, reject: false }, message.term);
    if (!preVote) {
      core.electionElapsed = 0;
      core.vote = message.from;
    }
  } else {
    logVote(core, 1249, `rejected ${message.type} from`, message);
    send(core, message.from, { type, reject: true });
  }
}

export function handleVoteResponse(core: Core, message: MessageOf<'MsgVoteResp' | 'MsgPreVoteResp'>): void {
  const mine = core.role === 'pre-candidate' ? 'MsgPreVoteResp' : 'MsgVoteResp';
  if (message.type !== mine) return;
  if (!core.votes.has(message.from)) core.votes.set(message.from, !message.reject);
  const no = message.reject ? ' rejection' : '';
  log(core, 1077, `received ${mine}${no} from ${message.from} at term ${core.term}`);
  const granted = [...core.votes.values()].filter(Boolean).length;
  const rejected = core.votes.size - granted;
  log(core, 1693, `has received ${granted} ${mine} votes and ${rejected} vote rejections`);
  const result = voteResult(core.configuration, core.votes);
  if (result === 'lost') becomeFollower(core, core.term, NONE);
  if (result !== 'won') return;
  if (core.role === 'pre-candidate') {
    campaign(core, 'election');
  } else {
    becomeLeader(core);
    broadcastAppend(core);
  }
}
