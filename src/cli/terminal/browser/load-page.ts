import type { LoadResult } from '../../../sim/browser-notes.ts';
import type { Micros } from '../../../sim/env.ts';
import type { Address } from './address.ts';
import { failure, type Client, type Failure, type PageRequest } from './client.ts';

export interface Loaded extends Pick<Failure, 'rejected'> {
  /** The last request, or an address that the browser can't parse. */
  readonly entry: PageRequest | string;
  /** The cause of that request. */
  readonly request: string;
  readonly arrivedAt: Micros;
  readonly result: LoadResult;
  /** The address of the page's `<base>` element. */
  readonly base?: Address | undefined;
}

export async function loadPage(client: Client, entry: PageRequest | string, cause: string): Promise<Loaded> {
  const { env } = client.task;
  if (typeof entry === 'string')
    return { entry, request: cause, arrivedAt: env.uptime(), result: failure('invalid-url') };
  const fetched = await client.fetch(entry, 'page', cause);
  const { response } = fetched;
  const arrived = { entry: fetched.request, request: fetched.cause, arrivedAt: env.uptime() };
  if ('kind' in response) return { ...arrived, result: response };
  const { status, body } = response;
  if (!body.trimStart().startsWith('<')) return { ...arrived, result: { kind: 'text', status, text: body } };
  const text = body.replace(/<[^>]*>/g, '').trim();
  return { ...arrived, result: { kind: 'page', status, html: body, title: '', text, hasScripts: false, missing: [] } };
}
