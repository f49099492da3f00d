import { outcomeOf, resultOf } from '../api/visitors.ts';
import { SECOND, type Micros } from '../sim/env.ts';
import type { Input } from '../sim/session.ts';
import type { TraceEvent } from '../sim/trace.ts';
import { EtcdLeader, LEADER_RECORDS } from '../observe/notices/etcd-leader.ts';
import { NoticeFinder } from '../observe/notices/finder.ts';
import { NOTICE_RULES } from '../observe/notices/index.ts';
import type { Notice } from '../observe/notices/notice.ts';
import { parseClaim } from '../observe/queries/expression.ts';
import { Facts, READ } from '../observe/queries/facts.ts';
import { createStore, foldStore, STORE_NOTES } from '../observe/store/store.ts';
import { nameIn, PREFIX, type Objects } from '../observe/store/stored.ts';
import { messageOf } from './actions.ts';
import type { Effect } from './effect.ts';
import type { Marks } from './marks.ts';
import { familyOf, symptomOf, type Symptom } from './symptoms.ts';

/** Marks the states of an effect's subject in one run. */
export interface Probe {
  /** The run records only these kinds of records and types of notes. */
  readonly reads: readonly string[];
  see(event: TraceEvent): void;
  /** Runs after each virtual second. */
  tick?(now: Micros): void;
}

/** `cluster` has the present objects if the probe reads `etcd.apply`. `inputs`: those of the unchanged run. */
export function probeOf(effect: Effect, cluster: Objects, marks: Marks, inputs: readonly Input[]): Probe {
  switch (effect.kind) {
    case 'symptom':
      return probeObjects(effect.key, cluster, marks);
    case 'deleted':
      return probeDeletion(effect.key, marks);
    case 'down':
      return probeProcess(effect.host, effect.program, marks);
    case 'no-leader':
      return probeLeader(marks);
    case 'condition':
      return probeCondition(effect.condition, marks);
    case 'notice':
      return probeNotice(effect.notice, cluster, marks);
    case 'visits':
      return probeVisits(effect, marks);
    case 'command':
      return probeCommand(effect.line, inputs, marks);
  }
}

/** Calls `write` for each change of etcd. */
function probeWrites(write: (at: Micros, key: string, value: string | undefined) => void): Probe {
  const store = createStore();
  return {
    reads: STORE_NOTES,
    see(event) {
      if (event.kind !== 'note') return;
      for (const { key, after } of foldStore(store, event.at, event.note)) write(event.at, key, after?.value);
    },
  };
}

function probeObjects(subject: string, cluster: Objects, marks: Marks): Probe {
  const family = familyOf(subject);
  const look = (at: Micros, key: string): void => {
    const stored = cluster.objects.get(key);
    if (stored === undefined) marks.end(at, key);
    else marks.set(at, symptomOf(cluster, stored), key);
  };
  const isService = subject.startsWith(PREFIX.services);
  return probeWrites((at, key) => {
    if (key.startsWith(family) && familyOf(key) === family) look(at, key);
    else if (isService && key.startsWith(PREFIX.endpointslices)) look(at, subject);
  });
}

function probeDeletion(subject: string, marks: Marks): Probe {
  const name = `${subject.startsWith(PREFIX.pods) ? 'Pod ' : ''}${nameIn(subject)}`;
  const deleted = { says: `${name} was deleted`, otherwise: `${name} would still exist` };
  let hasExisted = false;
  return probeWrites((at, key, value) => {
    if (key !== subject) return;
    const isGone = value === undefined || value.includes('"deletionTimestamp":');
    // A StatefulSet soon creates a pod with the same name, so the deletion is an event and no state.
    if (isGone && hasExisted) marks.event(at, deleted);
    if (isGone) marks.end(at, key);
    else marks.set(at, undefined, key);
    hasExisted = !isGone;
  });
}

function probeProcess(host: string, program: string | undefined, marks: Marks): Probe {
  const name = program === undefined ? host : `${program} on ${host}`;
  const down = { says: `${name} is not running`, otherwise: `${name} would be running` };
  const running = new Set<string>();
  let isOn = false;
  let hasRun = false;
  return {
    reads: ['host', 'process'],
    see(event) {
      if (event.kind === 'host' && event.host === host) {
        isOn = event.state === 'on' || event.state === 'resumed';
        if (event.state === 'off') running.clear();
      } else if (event.kind === 'process' && event.program === program && event.process.startsWith(`${host}/`)) {
        if (event.state === 'started' || event.state === 'resumed') running.add(event.process);
        else running.delete(event.process);
      } else return;
      const runs = isOn && (program === undefined || running.size > 0);
      hasRun ||= runs;
      if (hasRun) marks.set(event.at, runs ? undefined : down);
    },
  };
}

function probeLeader(marks: Marks): Probe {
  const leader = new EtcdLeader();
  const none = { says: 'etcd has no leader', otherwise: 'etcd would have a leader' };
  return {
    reads: LEADER_RECORDS,
    see(event) {
      leader.see(event);
      if (leader.last !== undefined) marks.set(event.at, leader.works ? undefined : none);
    },
  };
}

/** A condition may read all objects, so the probe asks it only once a second. */
function probeCondition(text: string, marks: Marks): Probe {
  const holds = parseClaim(text);
  const facts = new Facts();
  const symptom = { says: `“${text}” holds`, otherwise: `“${text}” would not hold` };
  return {
    reads: [...READ],
    see: (event) => facts.see(event),
    // The state began at some time in the last second.
    tick: (now) => marks.set(now - SECOND, holds(facts, 0) ? symptom : undefined),
  };
}

function probeNotice(wanted: Notice, cluster: Objects, marks: Marks): Probe {
  const rules = NOTICE_RULES.filter(({ kind }) => kind === wanted.kind);
  const symptom = { says: wanted.text.replace(/\.$/, ''), otherwise: 'this would not happen' };
  const finder = new NoticeFinder((notice) => {
    if (topicOf(notice) === topicOf(wanted)) marks.event(notice.at, symptom);
  }, rules);
  const subject = wanted.subject.kind === 'object' ? probeObjects(wanted.subject.key, cluster, marks) : undefined;
  if (subject === undefined) marks.set(0, undefined);
  return {
    reads: [...STORE_NOTES, ...rules.flatMap(({ reads = [] }) => reads)],
    see(event) {
      subject?.see(event);
      finder.see(event);
    },
    tick: (now) => finder.tick(now),
  };
}

/** Another run may have another leader, other names of pods, and other ids of visits. */
function topicOf({ subject, text }: Notice): string {
  switch (subject.kind) {
    case 'machine':
      return subject.host;
    case 'component':
      return subject.program;
    case 'object':
      return familyOf(subject.key);
    case 'request':
      return text;
  }
}

function probeVisits({ url, slow, rejected }: Extract<Effect, { kind: 'visits' }>, marks: Marks): Probe {
  const visits = url === undefined ? 'requests' : `requests to ${url}`;
  let symptom: Symptom = { says: `${visits} are failing`, otherwise: 'no requests would fail' };
  if (slow) symptom = { kind: 'slow', says: `${visits} are slow`, otherwise: 'no requests would be slow' };
  if (rejected)
    symptom = { kind: 'rejected', says: `${visits} get a 4xx status`, otherwise: 'no requests would be rejected' };
  return {
    reads: ['internet'],
    see(event) {
      if (event.kind !== 'note' || event.note.type !== 'internet' || (url ?? event.note.url) !== event.note.url) return;
      const outcome = rejected ? resultOf(event.note) : outcomeOf(event.note);
      if (!slow && !rejected) marks.event(event.at, outcome === 'failed' ? symptom : undefined);
      // A trial in which slow or rejected visits fail has not cured them. An address that has never answered has no scene.
      else if (outcome !== 'failed' || marks.all.length > 0)
        marks.event(event.at, outcome === 'served' ? undefined : symptom);
    },
  };
}

/** The command counts as failed from its start until it succeeds, so a command that hangs counts too. */
function probeCommand(line: string, inputs: readonly Input[], marks: Marks): Probe {
  const firstOf = (text: string): string | undefined => text.trim().split('\n', 1)[0];
  const typesIt = (input: Input): boolean => {
    const message = messageOf(input);
    return message?.kind === 'line' && firstOf(message.text) === firstOf(line);
  };
  const typedAt = inputs.findLast(typesIt)?.at ?? 0;
  const fails = { says: `the command “${line}” fails or hangs`, otherwise: 'the command would succeed' };
  return {
    reads: ['cause', 'command.end'],
    see(event) {
      if (event.at < typedAt) return;
      if (event.kind === 'cause' && event.action.by === 'terminal' && event.action.line === line)
        marks.set(event.at, fails);
      if (event.kind === 'note' && event.note.type === 'command.end' && event.note.line === line)
        marks.set(event.at, event.note.status === 0 ? undefined : fails);
    },
  };
}
