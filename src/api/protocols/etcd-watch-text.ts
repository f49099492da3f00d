import type { KeyValue, WatchEvent, WatchResponse } from './etcd.ts';

type Bare = Omit<WatchResponse, 'events'> & {
  readonly events: readonly (Omit<WatchEvent, 'kv'> & {
    readonly kv: Omit<KeyValue, 'value'> & { readonly value: number };
  })[];
};

/** A line of JSON with the lengths of the new values, then these values. Most values are JSON, and escaping them takes long. */
export function encodeWatchResponse(response: WatchResponse): string {
  if (response.events.length === 0) return JSON.stringify(response);
  const bare: Bare = {
    ...response,
    events: response.events.map((event) => ({ ...event, kv: { ...event.kv, value: event.kv.value.length } })),
  };
  return `${JSON.stringify(bare)}\n${response.events.map(({ kv }) => kv.value).join('')}`;
}

/** Reads what encodeWatchResponse has written. */
export function decodeWatchResponse(text: string): WatchResponse {
  const line = text.indexOf('\n');
  if (line < 0) return JSON.parse(text) as WatchResponse;
  const response = JSON.parse(text.slice(0, line)) as Bare;
  let end = line + 1;
  return {
    ...response,
    events: response.events.map((event) => {
      const value = text.slice(end, (end += event.kv.value));
      return { ...event, kv: { ...event.kv, value } };
    }),
  };
}
