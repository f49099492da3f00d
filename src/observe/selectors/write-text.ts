import type { Deployment, Endpoints, EndpointSlice, Event, Lease, Pod, Service } from '../../api/types.gen.ts';
import { isObject } from '../../lib/json.ts';
import type { History } from '../model/history.ts';
import { isCustomKey, kindText, parseObject, partsOfKey, type ApiObject } from '../store/stored.ts';
import type { Revision } from '../model/world.ts';
import { changeText } from './change-text.ts';
import { shorten } from './log-rows.ts';
import { counted } from './words.ts';

/** A write in one line: `Pod web-…m4tzq`, `bound to worker-3`. */
export interface WriteText {
  readonly subject: string;
  readonly change: string;
}

export function writeText(history: Pick<History, 'causes'>, revision: Revision): WriteText {
  const after = parseObject(revision.value ?? revision.before, revision.key);
  const { kind, metadata } = after;
  const isBuiltIn = !isCustomKey(revision.key);
  if (isBuiltIn && kind === 'Event' && revision.value !== undefined) return eventText(after as Partial<Event>);
  const subject =
    kind === undefined
      ? shorten(revision.key)
      : `${kindText(revision.key, after)} ${shortName(metadata?.name ?? partsOfKey(revision.key).name)}`;
  if (revision.value === undefined) return { subject, change: 'deleted' };
  if (revision.before === undefined)
    return {
      subject,
      change: `created${authorOf(history, revision)}${isBuiltIn ? replicasOf(after as Partial<Deployment>) : ''}`,
    };
  const before = parseObject(revision.before, revision.key);
  return { subject, change: notableChange(revision) ?? fieldsText(before, after) };
}

/** Undefined: the write is only bookkeeping, such as a new timestamp in the status. */
export function notableChange(revision: Revision): string | undefined {
  const { key, before, value } = revision;
  const hasFacts = before !== undefined && value !== undefined && !isCustomKey(key);
  return (hasFacts ? ofKind(parseObject(before, key), parseObject(value, key)) : undefined) ?? changeText(revision);
}

function replicasOf({ spec }: Partial<Deployment>): string {
  return typeof spec?.replicas === 'number' ? `, ${counted(spec.replicas, 'replica')}` : '';
}

/** `web-7957885594-m4tzq` → `web-…m4tzq`. Generated parts of names have no vowels. */
function shortName(name: string): string {
  return name.replace(/-[b-df-hj-np-tv-xz0-9]{8,10}-([b-df-hj-np-tv-xz2-9]{5})$/, '-…$1');
}

function eventText({ involvedObject, reason = '', message = '' }: Partial<Event>): WriteText {
  return { subject: `Event for ${shortName(involvedObject?.name ?? '')}`, change: `${reason}: ${message}` };
}

function authorOf({ causes }: Pick<History, 'causes'>, { cause }: Revision): string {
  const action = cause === undefined ? undefined : causes.get(cause)?.action;
  if (action?.by === 'component') return ` by ${action.component}`;
  return action?.by === 'terminal' || action?.by === 'client' ? ' by you' : '';
}

function ofKind(before: ApiObject, after: ApiObject): string | undefined {
  const describe = FACTS[after.kind ?? ''];
  const fact = describe?.(after);
  return fact === describe?.(before) ? undefined : fact;
}

const ready = (count: number): string => `${count} ready ${count === 1 ? 'endpoint' : 'endpoints'}`;

/** The main fact about an object. A row shows it when it changes. */
const FACTS: Readonly<Record<string, ((object: object) => string) | undefined>> = {
  Pod: ({ spec }: Partial<Pod>) => `bound to ${spec?.nodeName ?? ''}`,
  Service: ({ status }: Partial<Service>) => `external IP ${status?.loadBalancer?.ingress?.[0]?.ip ?? 'removed'}`,
  Lease: ({ spec }: Partial<Lease>) =>
    spec?.holderIdentity ? `held by ${spec.holderIdentity.split('_')[0]}` : 'released',
  Endpoints: ({ subsets }: Partial<Endpoints>) => ready((subsets ?? []).flatMap((set) => set.addresses ?? []).length),
  EndpointSlice: ({ endpoints }: Partial<EndpointSlice>) =>
    ready((endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length),
};

const BOOKKEEPING = new Set(['managedFields', 'resourceVersion', 'generation']);
const MAX_FIELDS = 3;

/** `spec.selector, data.colour changed` */
function fieldsText(before: ApiObject, after: ApiObject): string {
  const fields = changedFields(before, after, 2);
  if (fields.length === 0 || fields.join() === 'spec.renewTime') return 'renewed';
  const more = fields.length > MAX_FIELDS ? ` and ${fields.length - MAX_FIELDS} more` : '';
  return `${fields.slice(0, MAX_FIELDS).join(', ')}${more} changed`;
}

function changedFields(before: unknown, after: unknown, depth: number): string[] {
  const [a, b] = [isObject(before) ? before : {}, isObject(after) ? after : {}];
  return [...new Set([...Object.keys(b), ...Object.keys(a)])].flatMap((field) => {
    if (BOOKKEEPING.has(field) || textOf(a[field]) === textOf(b[field])) return [];
    if (depth === 1 || !isObject(b[field] ?? a[field])) return [field];
    return changedFields(a[field], b[field], depth - 1).map((inner) => `${field}.${inner}`);
  });
}

const textOf = (value: unknown): string | undefined =>
  JSON.stringify(value, (_, part: unknown) => (typeof part === 'bigint' ? String(part) : part));
