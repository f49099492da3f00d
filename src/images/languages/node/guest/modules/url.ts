import { nodeError } from '../host.ts';
import { percentDecoded, URLSearchParams } from '../search-params.ts';
import { URL } from '../url.ts';
import { api as path } from './path.ts';

function fileURLToPath(given: unknown): string {
  const url = new URL(given);
  if (url.protocol !== 'file:') throw nodeError(TypeError, 'ERR_INVALID_URL_SCHEME', 'The URL must be of scheme file');
  return percentDecoded(url.pathname);
}

function queryObject(query: string): Record<string, string | string[] | undefined> {
  const values: Record<string, string | string[] | undefined> = Object.create(null);
  for (const [name, value] of new URLSearchParams(query))
    values[name] = values[name] === undefined ? value : [values[name], value].flat();
  return values;
}

/** The older form, which many servers use for the path of a request. */
function parse(text: string, parsesQuery = false) {
  const url = /^[a-z][a-z\d+.-]*:\/\//i.test(text) ? new URL(text) : undefined;
  const [, pathname = '', search = '', hash = ''] =
    /^([^?#]*)(\?[^#]*)?(#.*)?$/s.exec(url === undefined ? text : url.pathname + url.search + url.hash) ?? [];
  return {
    protocol: url?.protocol ?? null,
    slashes: url === undefined ? null : true,
    auth: url?.username ? percentDecoded([url.username, url.password].filter(Boolean).join(':')) : null,
    host: url?.host ?? null,
    port: url?.port || null,
    hostname: url?.hostname ?? null,
    hash: hash || null,
    search: search || null,
    query: parsesQuery ? queryObject(search) : search.slice(1) || null,
    pathname: pathname || null,
    path: pathname + search || null,
    href: url?.href ?? text,
  };
}

export const api = {
  URL,
  URLSearchParams,
  fileURLToPath,
  pathToFileURL: (file: string): URL => new URL(`file://${path.resolve(file).replace(/[%?#]/g, encodeURIComponent)}`),
  parse,
};
