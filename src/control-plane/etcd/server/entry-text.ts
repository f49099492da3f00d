// The texts of Raft's messages and entries. A request is encoded once, for the disk and for all members.
import { TextCache } from '../../../lib/text-cache.ts';
import type { Entry, Message, Payload, Proposal } from '../raft/types.ts';
import { detachedPayload } from './request.ts';

/** One line: the entry's own fields as JSON, a tab, and the request's text. */
export function entryText({ term, index, size, change, data }: Entry): string {
  return withPayload({ term, index, size, change }, data);
}

/** Only concatenates, so that the result shares the request's text instead of copying it. */
function withPayload(fields: object, data: Payload): string {
  return data === null ? JSON.stringify(fields) : `${JSON.stringify(fields)}\t${data}`;
}

export function decodeEntry(line: string): Entry {
  return decodeProposal(line) as Entry;
}

/** This member or another one wrote the line. */
function decodeProposal(line: string): Proposal {
  const tab = line.indexOf('\t');
  const fields = JSON.parse(tab < 0 ? line : line.slice(0, tab)) as Omit<Proposal, 'data'>;
  return Object.assign(fields, { data: tab < 0 ? null : detachedPayload(line.slice(tab + 1)) });
}

/** The latest messages by their texts, so that a member in the sender's thread needn't decode them. */
const sent = new TextCache<Message>(100_000);

/** Writes the messages of one connection. It encodes heartbeats once while nothing changes. */
export function messageWriter(): (message: Message) => string {
  let last: { readonly message: Message; readonly text: string } | undefined;
  return (message) => {
    if (last !== undefined && isSameHeartbeat(last.message, message)) return last.text;
    const text = encodeMessage(message);
    sent.set(text, message);
    if (isPlainHeartbeat(message)) last = { message, text };
    return text;
  };
}

function isSameHeartbeat(a: Message, b: Message): boolean {
  if (a.term !== b.term || a.to !== b.to) return false;
  if (a.type === 'MsgHeartbeat') return b.type === a.type && b.commit === a.commit && b.context === a.context;
  return a.type === 'MsgHeartbeatResp' && b.type === a.type && b.context === a.context;
}

/** The head, and one line for each entry. */
export function encodeMessage(message: Message): string {
  if (message.type !== 'MsgApp' && message.type !== 'MsgProp') return JSON.stringify(message);
  const { entries, ...head } = message;
  let text = JSON.stringify(head);
  if (message.type === 'MsgApp') for (const entry of message.entries) text += `\n${entryText(entry)}`;
  else for (const { size, change, data } of entries) text += `\n${withPayload({ size, change }, data)}`;
  return text;
}

/** Reads the messages of one connection. It decodes heartbeats once while nothing changes. */
export function messageReader(): (text: string) => Message {
  let last: { readonly text: string; readonly message: Message } | undefined;
  return (text) => {
    if (last?.text === text) return last.message;
    const message = sent.get(text) ?? decodeMessage(text);
    if (isPlainHeartbeat(message)) last = { text, message };
    return message;
  };
}

/** A heartbeat for a read carries its context, which never repeats. */
function isPlainHeartbeat(message: Message): boolean {
  return (message.type === 'MsgHeartbeat' || message.type === 'MsgHeartbeatResp') && message.context === '';
}

/** Peers belong to the cluster, so their messages come from `encodeMessage`. */
function decodeMessage(text: string): Message {
  const [head = '', ...lines] = text.split('\n');
  const message = JSON.parse(head) as Message;
  if (message.type === 'MsgApp') return Object.assign(message, { entries: lines.map(decodeEntry) });
  return message.type === 'MsgProp' ? Object.assign(message, { entries: lines.map(decodeProposal) }) : message;
}
