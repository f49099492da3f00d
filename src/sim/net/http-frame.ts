// The framing of the HTTP-like protocol: an exchange number, a JSON head, and the raw body on the next line.
import { memoize } from '../../lib/memoize.ts';

/** Keeping the ID and the body out of the head avoids escaping bodies twice, and lets most heads be parsed from a cache. */
export type FrameHead =
  /** A request. `up`: the client may stream data after it. */
  | { readonly t: 'request'; readonly m: string; readonly p: string; readonly h?: Headers; readonly up?: true }
  /** A complete response. */
  | { readonly t: 'answer'; readonly c: number; readonly h?: Headers }
  /** The start of a streaming response. */
  | { readonly t: 'head'; readonly c: number; readonly h?: Headers }
  | { readonly t: 'data'; readonly n?: number }
  | { readonly t: 'end' }
  | { readonly t: 'cancel' };

type Headers = Readonly<Record<string, string>>;

export interface Frame {
  /** The number of the exchange on its connection. */
  readonly id: number;
  readonly head: FrameHead;
  readonly body: string;
}

export function encodeFrame(id: number, head: FrameHead, body = ''): string {
  const text = `${id}${headText(head)}`;
  return body === '' ? text : `${text}\n${body}`;
}

/** Writes the two most frequent heads by hand, because JSON.stringify is slow to start. */
function headText(head: FrameHead): string {
  if (head.t === 'data' && head.n === undefined) return '{"t":"data"}';
  if (head.t === 'answer' && head.h === undefined && head.c === 200) return '{"t":"answer","c":200}';
  return JSON.stringify(head);
}

export function decodeFrame(payload: string): Frame {
  const start = payload.indexOf('{');
  const newline = payload.indexOf('\n');
  return {
    id: Number(payload.slice(0, start)),
    head: headOf(newline < 0 ? payload.slice(start) : payload.slice(start, newline)),
    body: newline < 0 ? '' : payload.slice(newline + 1),
  };
}

export const isRequest = (payload: string): boolean => /^\d+\{"t":"request"/.test(payload);

/** Whether the message continues an earlier request. Messages of other protocols never do. */
export const continuesExchange = (payload: string): boolean => /^\d+\{"t":"(?:data|end|cancel)"/.test(payload);

/** The cast is safe because both ends use this module, so every head comes from encodeFrame. */
const headOf = memoize((text) => JSON.parse(text) as FrameHead);
