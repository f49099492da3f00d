// The filters of an HTTPRoute: headers, redirects and rewrites.
import type { Filter, HeaderModifier, Match, Redirect, Rewrite } from '../../../api/gateway-api/types.ts';
import { formatUrl } from '../../../lib/url.ts';
import type { HttpRequest, HttpResponse } from '../../../sim/net/http.ts';
import { hostOf, prefixOf } from './routing.ts';

type Headers = HttpRequest['headers'];

function modified(headers: Headers, { set = [], add = [], remove = [] }: HeaderModifier = {}): Headers {
  const all = new Map(Object.entries(headers));
  for (const { name, value } of set) all.set(name.toLowerCase(), value);
  for (const { name, value } of add)
    all.set(name.toLowerCase(), [all.get(name.toLowerCase()) ?? [], value].flat().join());
  for (const name of remove) all.delete(name.toLowerCase());
  return Object.fromEntries(all);
}

/** The query stays. */
function pathAfter(url: string, match: Match, { path: { replaceFullPath, replacePrefixMatch } = {} }: Rewrite): string {
  const [path = ''] = url.split('?');
  const rest = path.slice(prefixOf(match).length);
  const next =
    replaceFullPath ?? (replacePrefixMatch === undefined ? path : replacePrefixMatch.replace(/\/$/, '') + rest);
  return `${next.startsWith('/') ? '' : '/'}${next}${url.slice(path.length)}`;
}

export function filterRequest(original: HttpRequest, match: Match, filters: readonly Filter[]): HttpRequest {
  return filters.reduce((request, { requestHeaderModifier, urlRewrite }) => {
    const host: Headers = urlRewrite?.hostname === undefined ? {} : { host: urlRewrite.hostname };
    const path = urlRewrite?.path === undefined ? request.path : pathAfter(original.path, match, urlRewrite);
    return { ...request, path, headers: { ...modified(request.headers, requestHeaderModifier), ...host } };
  }, original);
}

export function filterResponse(response: HttpResponse, filters: readonly Filter[]): HttpResponse {
  const headers = filters.reduce((all, one) => modified(all, one.responseHeaderModifier), response.headers);
  return { ...response, headers };
}

/** Without a port and a scheme, a redirect keeps those of the listener. A new scheme brings its usual port. */
export function redirectOf(
  request: HttpRequest,
  match: Match,
  redirect: Redirect,
  listener: { readonly port: number; readonly secure: boolean },
): HttpResponse {
  const { scheme, hostname: host = hostOf(request), statusCode: status = 302 } = redirect;
  const secure = scheme === undefined ? listener.secure : scheme === 'https';
  const port = redirect.port ?? (scheme === undefined ? listener.port : secure ? 443 : 80);
  const location = formatUrl({ secure, host, port, path: pathAfter(request.path, match, redirect) });
  return { status, headers: { location }, body: '' };
}
