import type { Download, DownloadFailure } from '../../cli/kubectl/io.ts';
import { ByteDecoder } from '../../lib/byte-text.ts';

export const API = 'https://api.github.com/repos';
export const RAW = 'https://raw.githubusercontent.com';
/** Addresses of files, and where GitHub lets every page read them. The page's policy allows no other host. */
const PLACES: readonly (readonly [RegExp, string])[] = [
  [/^https?:\/\/(?:k8s|kubernetes)\.io\/examples\//, `${RAW}/kubernetes/website/main/content/en/examples/`],
  [/^https?:\/\/github\.com\/([^/]+\/[^/]+)\/(?:raw|blob)\//, `${RAW}/$1/`],
  [/^http:/, 'https:'],
];

export const escaped = (path: string): string => path.split('/').map(encodeURIComponent).join('/');

export const readableUrl = (url: string): string =>
  PLACES.reduce((address, [pattern, place]) => address.replace(pattern, place), url);

/** The time for a whole answer, with its body. */
export const TIMEOUT_SECONDS = 30;
export const MAX_MB = 10;
/** Parallel requests for the files of one repository. */
export const AT_ONCE = 8;
/** HTTP/2 sends no reason with a status. */
const REASONS: Readonly<Record<number, string>> = { 403: 'Forbidden', 404: 'Not Found' };
/** GitHub counts the requests of each public address. Only its API, which clones and charts need, has the limit of 60. */
export const RATE_LIMIT =
  "your network has reached GitHub's rate limit. All computers on a school network share it, and it allows 60 clones or charts an hour. Try again later, or drop the files on the page";

/** Reads a file that a command in the terminal wants. Undefined: this computer has no connection, or the signal ended the download. */
export async function download(
  url: string,
  signal?: AbortSignal,
  maxMegabytes = MAX_MB,
): Promise<Download | DownloadFailure | undefined> {
  const controller = new AbortController();
  const abort = (): void => controller.abort();
  const timer = setTimeout(abort, TIMEOUT_SECONDS * 1_000);
  signal?.addEventListener('abort', abort);
  let hasResponded = false;
  try {
    const response = await fetch(readableUrl(url), { signal: controller.signal, referrerPolicy: 'no-referrer' });
    hasResponded = true;
    const { status, statusText } = response;
    const body = await readBody(response, maxMegabytes * 1_000_000);
    if (body === undefined)
      return { failure: 'too-large', text: `the file is larger than Kubarium's limit of ${maxMegabytes} MB` };
    if (status === 429 || (status === 403 && /rate limit/i.test(body))) return { failure: 'server', text: RATE_LIMIT };
    return { status, statusText: `${status} ${statusText || (REASONS[status] ?? '')}`.trim(), body };
  } catch {
    if (signal?.aborted === true) return undefined;
    if (controller.signal.aborted)
      return { failure: 'timeout', text: `the download timed out after ${TIMEOUT_SECONDS} s` };
    // A browser does not say why a connection has failed.
    return hasResponded ? { failure: 'server', text: 'the download broke off before its end. Try again' } : undefined;
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', abort);
  }
}

/** Counts the bytes as they arrive, because Content-Length may be absent or count compressed bytes. Undefined: there are too many. */
async function readBody({ body }: Response, maxBytes: number): Promise<string | undefined> {
  if (body === null) return '';
  const reader = body.getReader();
  const decoder = new ByteDecoder();
  let text = '';
  let size = 0;
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    size += piece.value.length;
    if (size > maxBytes) {
      await reader.cancel();
      return undefined;
    }
    text += decoder.decode(piece.value);
  }
  return text + decoder.end();
}
