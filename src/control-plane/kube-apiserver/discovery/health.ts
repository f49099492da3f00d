// Models apiserver/pkg/server/healthz.
import type { RequestContext } from '../context.ts';
import type { Server } from '../server.ts';
import { SECOND } from '../../../lib/time.ts';
import { respondPlain } from '../respond.ts';
import { START_HOOKS } from '../start-hooks.ts';

type Endpoint = 'healthz' | 'livez' | 'readyz';
/** `etcd` asks the member in use, at most once per request. */
type Check = (server: Server, etcd: () => Promise<boolean>) => Promise<boolean> | boolean;

/** Upstream's etcd check has this time-out. */
const ETCD_TIMEOUT = 2 * SECOND;

export async function handleHealth(
  server: Server,
  ctx: RequestContext,
  endpoint: Endpoint,
  rest: readonly string[],
): Promise<void> {
  let probe: Promise<boolean> | undefined;
  const etcd = (): Promise<boolean> => (probe ??= server.etcd.healthy(ETCD_TIMEOUT));
  const checks = CHECKS[endpoint];
  if (rest.length > 0) {
    const check = checks.get(rest.join('/'));
    if (check === undefined) respondPlain(ctx, 404, '404 page not found\n');
    else if (await check(server, etcd)) respondPlain(ctx, 200, 'ok');
    else respondPlain(ctx, 500, 'internal server error: check failed: reason withheld\n');
    return;
  }
  const excluded = ctx.query.getAll('exclude');
  const failed = new Set<string>();
  for (const [name, check] of checks) {
    if (excluded.includes(name)) continue;
    const outcome = check(server, etcd);
    if (!(outcome instanceof Promise ? await outcome : outcome)) failed.add(name);
  }
  if (failed.size === 0 && !ctx.query.has('verbose')) {
    respondPlain(ctx, 200, 'ok');
    return;
  }
  const lines = [...checks.keys()].map((name) =>
    failed.has(name)
      ? `[-]${name} failed: reason withheld\n`
      : `[+]${name} ${excluded.includes(name) ? 'excluded: ok' : 'ok'}\n`,
  );
  const [code, verdict] = failed.size === 0 ? [200, 'passed'] : [500, 'failed'];
  respondPlain(ctx, code, `${lines.join('')}${endpoint} check ${verdict}\n`);
}

/** The checks of an endpoint in the order of its report. */
function checksOf(endpoint: Endpoint): ReadonlyMap<string, Check> {
  const fine: Check = () => true;
  const probe: Check = (_, etcd) => etcd();
  const checks = new Map<string, Check>([
    ['ping', fine],
    ['log', fine],
    ['etcd', endpoint === 'livez' ? fine : probe],
  ]);
  if (endpoint === 'readyz') {
    checks.set('etcd-readiness', probe);
    checks.set('informer-sync', ({ registry }) =>
      registry.builtIn.every(({ cached, cache }) => !cached || cache.ready),
    );
  }
  for (const name of START_HOOKS) {
    const isDone: Check = ({ startHooks }) => !startHooks.isPending(name);
    checks.set(`poststarthook/${name}`, isDone);
    if (name === 'kube-apiserver-autoregistration') checks.set('autoregister-completion', isDone);
  }
  // A server that shuts down closes its port first.
  if (endpoint === 'readyz') checks.set('shutdown', fine);
  return checks;
}

/** Paths such as `/livez/etcd`. */
export function healthPaths(): readonly string[] {
  return Object.entries(CHECKS).flatMap(([endpoint, checks]) => [
    `/${endpoint}`,
    ...[...checks.keys()].map((name) => `/${endpoint}/${name}`),
  ]);
}

const CHECKS = { healthz: checksOf('healthz'), livez: checksOf('livez'), readyz: checksOf('readyz') };
