import { Internet, resultOf } from '../../api/visitors.ts';
import { RecentMap } from '../../lib/recent-map.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { PacketRecord, TraceEvent, TraceHead, TraceNote } from '../../sim/trace.ts';
import { podOfProcess } from '../model/fold-traffic.ts';
import { createRing, push } from '../model/ring.ts';
import type { World } from '../model/world.ts';
import { PREFIX } from '../store/stored.ts';
import { CONTROL_PLANE, VISITORS } from './choice.ts';
import { applicationOf, LEVEL_KINDS, levelsOf } from './levels.ts';
import { add, addDuration, append, trackUntil, valuesOf, type Point, type Values } from './track.ts';

/** Applications, machines and addresses. */
export const MAX_SUBJECTS = 1_000;
/** Of one subject, and of all together. */
export const MAX_POINTS = 1_200;
const MAX_ALL_POINTS = 40_000;
const MAX_REMEMBERED = 2_000;
const NOTHING: Values = new Map();

/** The name of the track with the visits of an address. No other name has a space. */
export const addressTrack = (url: string): string => `visit ${url}`;

/** The values behind the charts, second by second from the start of a run. */
export class Series {
  readonly tracks = new Map<string, Point[]>([
    [CONTROL_PLANE, []],
    [VISITORS, []],
  ]);
  /** The first visit of an address that has reached an application. */
  readonly reached = new RecentMap<string, { at: Micros; url: string; application: string }>(MAX_REMEMBERED);
  /** Each change of the regular visitors, with their visits a second. */
  readonly rates = createRing<{ readonly at: Micros; readonly rate: number }>(MAX_REMEMBERED);
  /** The tracks end here. The second that follows is still open. */
  until: Micros = 0;
  #counts = new Map<string, Values>();
  #levels: { readonly revisions: string; readonly values: Map<string, Values> } | undefined;
  /** By the visit's cause. */
  readonly #urls = new RecentMap<string, string>(MAX_REMEMBERED);
  /** The times of a leader's entries that wait for their commit, by member and index. */
  readonly #proposed = new Map<string, Map<number, Micros>>();

  /** `world`: the world before the record. */
  see(event: TraceEvent, world: World): void {
    if (event.at >= this.until + SECOND) this.#close(this.until + SECOND, world);
    if (event.at >= this.until + SECOND) this.#close(event.at - (event.at % SECOND), world);
    if (event.kind === 'packet') this.#seePacket(event, world);
    else if (event.kind === 'note') this.#seeNote(event.at, event.note);
    else if (event.kind === 'load' || event.kind === 'host') this.#levels = undefined;
    else if (event.kind === 'cause' && event.action.by === 'visitor' && !event.action.browser)
      this.#urls.set(event.id, event.action.url);
  }

  /** A copy with the whole seconds before `cut`. The caller shows it the records from its `until` on. */
  before(cut: Micros): Series {
    const copy = new Series();
    copy.until = cut - (cut % SECOND);
    for (const [subject, track] of this.tracks)
      if ((track[0]?.at ?? cut) < copy.until) copy.tracks.set(subject, trackUntil(track, copy.until));
    for (const [key, first] of this.reached) if (first.at < cut) copy.reached.set(key, first);
    copy.rates.items = this.rates.items.filter(({ at }) => at < copy.until);
    return copy;
  }

  #close(until: Micros, world: World): void {
    const [at, counts] = [this.until, this.#counts];
    this.until = until;
    this.#counts = new Map();
    const revisions = LEVEL_KINDS.map((kind) => world.changed.get(PREFIX[kind])).join();
    if (this.#levels?.revisions !== revisions) this.#levels = { revisions, values: levelsOf(world) };
    const present = new Map([[CONTROL_PLANE, NOTHING], [VISITORS, NOTHING], ...this.#levels.values, ...counts]);
    this.#admit(present);
    const limit = Math.min(MAX_POINTS, MAX_ALL_POINTS / this.tracks.size);
    for (const [subject, track] of this.tracks)
      append(track, { at, until, values: present.get(subject) ?? NOTHING }, limit);
  }

  /** At the limit, a new subject replaces the one that has been gone longest. */
  #admit(present: ReadonlyMap<string, Values>): void {
    const { tracks } = this;
    const fresh = [...present.keys()].filter((subject) => !tracks.has(subject));
    const excess = tracks.size + fresh.length - MAX_SUBJECTS;
    const gone = excess > 0 ? [...tracks].filter(([subject]) => !present.has(subject)) : [];
    gone.sort(([, a], [, b]) => (a.at(-1)?.at ?? 0) - (b.at(-1)?.at ?? 0));
    for (const [subject] of gone.slice(0, excess)) tracks.delete(subject);
    for (const subject of fresh.slice(0, MAX_SUBJECTS - tracks.size)) tracks.set(subject, []);
  }

  #seePacket({ at, from, to, protocol, label, cause = '', copy }: TraceHead & PacketRecord, world: World): void {
    if (protocol === 'pod') {
      const url = this.#urls.get(cause);
      const pod = url && world.pods.get(PREFIX.pods + (podOfProcess(world, to)?.pod ?? ''));
      if (!pod) return;
      const application = applicationOf(world, pod);
      const key = `${application} ${url}`;
      if (!this.reached.has(key)) this.reached.set(key, { at, url, application });
    } else if (label && !copy && (protocol === 'api' || protocol === 'dns')) {
      const name = counterOf(world.processes.get(from)?.program, { to, protocol, label });
      if (name !== undefined) add(valuesOf(this.#counts, CONTROL_PLANE), name);
    }
  }

  #seeNote(at: Micros, note: TraceNote): void {
    switch (note.type) {
      case 'internet':
        for (const subject of [VISITORS, addressTrack(note.url)]) {
          add(valuesOf(this.#counts, subject), resultOf(note));
          addDuration(valuesOf(this.#counts, subject), 'time', note.took);
        }
        return;
      case 'visitors':
        if (note.visitors.length === 0 && !this.rates.items.at(-1)?.rate) return;
        return push(this.rates, { at, rate: note.visitors.reduce((sum, { every }) => sum + 1000 / every, 0) });
      case 'api.request':
      case 'api.read':
        return addDuration(valuesOf(this.#counts, CONTROL_PLANE), 'time', note.took);
      case 'container':
      case 'pod.sandbox':
        this.#levels = undefined;
        return;
      case 'raft.role':
        if (note.role !== 'leader') this.#proposed.delete(note.member);
        return;
      case 'raft.append': {
        const waiting = this.#proposed.get(note.member) ?? new RecentMap<number, Micros>(MAX_REMEMBERED);
        for (const { index, text } of note.entries) if (text !== undefined) waiting.set(index, at);
        this.#proposed.set(note.member, waiting);
        return;
      }
      case 'raft.commit':
        this.#proposed.get(note.member)?.forEach((since, index, waiting) => {
          if (index > note.index) return;
          waiting.delete(index);
          addDuration(valuesOf(this.#counts, CONTROL_PLANE), 'commit', at - since);
        });
        return;
      default:
        return;
    }
  }
}

/** The label of an answer begins with its code. */
function counterOf(
  sender: string | undefined,
  { to, protocol, label }: Required<Pick<PacketRecord, 'to' | 'protocol' | 'label'>>,
): string | undefined {
  if (label.shape === 'request')
    return protocol === 'dns' && sender !== 'coredns' && to !== Internet.process ? 'dns asked' : undefined;
  if (label.shape !== 'answer') return undefined;
  const { rcode, status = 0 } = label;
  if (sender === 'coredns') return rcode === 'SERVFAIL' || rcode === 'REFUSED' ? 'dns failed' : 'dns answered';
  if (sender !== 'kube-apiserver') return undefined;
  return status >= 500 ? 'failed' : [401, 403, 429].includes(status) ? 'refused' : 'answered';
}
