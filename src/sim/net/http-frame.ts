import { memoize } from '../../lib/memoize.ts';

/**
 * A message of the HTTP-like layer: the number of its exchange, its head in JSON, and on the next line the unchanged body. So bodies are not
 * escaped twice, and most heads are equal to earlier ones.
 */

export type FrameHead =
  /** A request. `up`: the client may stream data after it. */
  | { readonly t: 'request'; readonly m: string; readonly p: string; readonly h?: Headers; readonly up?: true }
  /** A complete answer. */
  | { readonly t: 'answer'; readonly c: number; readonly h?: Headers }
  /** The start of a streaming answer. */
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
  const text = `${id}${JSON.stringify(head)}`;
  return body === '' ? text : `${text}\n${body}`;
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

/** The message belongs to an earlier request. Messages of other protocols never do. */
export const continuesExchange = (payload: string): boolean => /^\d+\{"t":"(?:data|end|cancel)"/.test(payload);

/** Both ends use this module, so the head comes from encodeFrame. */
const headOf = memoize((text) => JSON.parse(text) as FrameHead);
