// Chooses the listener, the rule and the backend for a request.
import { coversHost, sharedHosts } from '../../../api/gateway-api/attachment.ts';
import type { HTTPRoute, Match, Pair } from '../../../api/gateway-api/types.ts';
import { sortBy } from '../../../lib/order.ts';
import type { HttpRequest } from '../../../sim/net/http.ts';
import { parameter } from '../../common/server.ts';
import { matchesPath } from '../ingress/rules.ts';
import type { CheckedListener } from './gateways.ts';
import { routesAt, type Backend, type CheckedRoute, type CheckedRule } from './routes.ts';

/** One match of a rule, for one host name. */
export interface Candidate extends CheckedRule {
  readonly route: HTTPRoute;
  /** The place of the rule in its route. */
  readonly index: number;
  readonly host: string;
  readonly match: Match;
}

/** The listeners of one port, in the order in which the proxy tries them. */
export type Table = readonly { readonly hostname: string; readonly candidates: readonly Candidate[] }[];

/** Full names come first, then long wildcards. */
const hostRank = (host: string): number => -(host.startsWith('*') ? host.length : host.length * 1_000);

export function tableOf(listeners: readonly CheckedListener[], routes: readonly CheckedRoute[]): Table {
  const all = listeners.map((one) => ({
    hostname: one.listener.hostname ?? '',
    candidates: candidatesOf(one, routes),
  }));
  return sortBy(all, ({ hostname }) => hostRank(hostname));
}

/** The sort is stable, so the older route and then the earlier rule win a tie. */
function candidatesOf(listener: CheckedListener, routes: readonly CheckedRoute[]): Candidate[] {
  const all = routesAt(listener, routes).flatMap(({ route, rules }) =>
    sharedHosts(route, listener.listener).flatMap((host) =>
      rules.flatMap((checked, index) => {
        const { matches = [] } = checked.rule;
        return (matches.length === 0 ? [{}] : matches).map((match: Match) => ({
          ...checked,
          route,
          index,
          host,
          match,
        }));
      }),
    ),
  );
  return sortBy(
    all,
    ({ host }) => hostRank(host),
    ({ match }) => (match.path?.type === 'Exact' ? 0 : 1),
    ({ match }) => -prefixOf(match).length,
    ({ match }) => (match.method === undefined ? 1 : 0),
    ({ match }) => -headersOf(match).length,
    ({ match }) => -(match.queryParams?.length ?? 0),
  );
}

/** A slash at the end of a prefix means nothing. */
export const prefixOf = ({ path }: Match): string => (path?.value ?? '/').replace(/\/$/, '');

/** Names of headers ignore the case, and only the first entry of a name counts. */
function headersOf({ headers = [] }: Match): Pair[] {
  const all = headers.map(({ name, value }) => ({ name: name.toLowerCase(), value }));
  return all.filter(({ name }, i) => all.findIndex((one) => one.name === name) === i);
}

export const hostOf = ({ headers }: HttpRequest): string => (headers['host'] ?? '').toLowerCase().replace(/:\d+$/, '');

/** Only the routes of the most specific listener see a request. */
export function findRule(table: Table, request: HttpRequest): Candidate | undefined {
  const host = hostOf(request);
  const { candidates = [] } = table.find(({ hostname }) => coversHost(hostname, host)) ?? {};
  return candidates.find((one) => coversHost(one.host, host) && matches(one.match, request));
}

function matches(match: Match, { method, path, headers }: HttpRequest): boolean {
  const { type, value = '/' } = match.path ?? {};
  return (
    matchesPath({ type: type === 'Exact' ? type : 'Prefix', path: value }, path.split('?')[0] ?? '') &&
    (match.method ?? method) === method &&
    headersOf(match).every((one) => headers[one.name] === one.value) &&
    (match.queryParams ?? []).every((one) => parameter(path, one.name) === one.value)
  );
}

/** Smooth weighted round robin: each backend earns its weight in a turn, and the richest one pays for the request. */
export function nextBackend(backends: readonly Backend[], credits: number[]): Backend | undefined {
  let [richest, total] = [-1, 0];
  for (const [i, { weight }] of backends.entries()) {
    const credit = (credits[i] ?? 0) + weight;
    credits[i] = credit;
    total += weight;
    if (weight > 0 && credit > (credits[richest] ?? -Infinity)) richest = i;
  }
  if (richest >= 0) credits[richest] = (credits[richest] ?? 0) - total;
  return backends[richest];
}
