import { SECOND } from '../../../lib/time.ts';
import { CliError, StatusError } from '../../kubectl/errors.ts';
import type { Obj } from '../../kubectl/server.ts';
import { waitFor } from '../../kubectl/wait-for.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { shouldWait } from './flags.ts';
import type { Target } from './objects.ts';
import { completion, readiness, TERMINATING, type Check, type Obstacle } from './readiness.ts';

/** What Helm makes of `--timeout 0`. */
const FALLBACK_TIMEOUT = 30 * SECOND;
const RETRY_INTERVAL = SECOND;
const NOT_FOUND: Obstacle = { status: 'NotFound', message: 'Resource not found' };

export async function waitIfRequested(context: Context, targets: readonly Target[]): Promise<void> {
  if (!shouldWait(context)) return;
  await waitUntil(context, targets, (object, now) =>
    context.flags.bool('wait-for-jobs') && object['kind'] === 'Job' ? completion(object, now) : readiness(object, now),
  );
}

export function waitUntil(context: Context, targets: readonly Target[], check: Check): Promise<void> {
  const { env } = context.task;
  return watchAll(context, targets, 'not ready', (object) =>
    object === undefined ? NOT_FOUND : check(object, env.now()),
  );
}

export function waitForDeletion(context: Context, targets: readonly Target[]): Promise<void> {
  return watchAll(context, targets, 'still exists', (object) => (object === undefined ? undefined : TERMINATING));
}

type Inspect = (object: Obj | undefined) => Obstacle | undefined;

async function watchAll(
  context: Context,
  targets: readonly Target[],
  complaint: string,
  inspect: Inspect,
): Promise<void> {
  const { env } = context.task;
  const deadline = env.now() + (context.flags.duration('timeout') || FALLBACK_TIMEOUT);
  const errors: string[] = [];
  for (const target of targets) {
    const obstacle = await watch(context, target, deadline, inspect);
    if (obstacle === undefined) continue;
    const id = `${target.resource.kind}/${target.namespace}/${target.name}`;
    errors.push(`resource ${id} ${complaint}. status: ${obstacle.status}, message: ${obstacle.message}`);
  }
  if (errors.length === 0) return;
  if (env.now() >= deadline) errors.push('context deadline exceeded');
  throw new HelmError(errors.join('\n'));
}

/** Returns the obstacle that remains at the end. Like Helm's informers, it outlasts an outage of the API server. */
async function watch(
  context: Context,
  target: Target,
  deadline: number,
  inspect: Inspect,
): Promise<Obstacle | undefined> {
  const kube = context.kube();
  let obstacle: Obstacle | undefined;
  for (;;) {
    try {
      await waitFor(kube, target, deadline - kube.io.now(), (object) => {
        obstacle = inspect(object);
        return obstacle === undefined || obstacle.status === 'Failed' ? 'met' : 'not yet';
      });
      return obstacle;
    } catch (error) {
      const hasTimedOut = error instanceof CliError;
      if (hasTimedOut) return obstacle;
      const isOutage = error instanceof RpcFailure || (error instanceof StatusError && error.code >= 500);
      if (!isOutage || kube.io.now() >= deadline) throw error;
      await kube.io.sleep(RETRY_INTERVAL);
    }
  }
}
