import { RpcFailure } from '../../../sim/net/http.ts';
import { hasReason } from '../../kubectl/errors.ts';
import { interruptible } from '../../kubectl/interruptible.ts';
import { str } from '../../kubectl/object.ts';
import { Server, type CallOptions, type Obj } from '../../kubectl/server.ts';
import { goQuote } from '../../text/go-quote.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { failWith, messageOf } from '../failure.ts';

/** Go spells the methods like this in its network errors. */
type Method = 'Get' | 'Post' | 'Put' | 'Patch' | 'Delete';

export async function request(context: Context, method: Method, path: string, options?: CallOptions): Promise<Obj> {
  const { server, io } = context.kube();
  try {
    return await server.json(method.toUpperCase(), path, options);
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    throw new HelmError(`${method} ${goQuote(io.server + path)}: ${messageOf(error)}`);
  }
}

export function ignoreNotFound(error: unknown): undefined {
  if (hasReason(error, 'NotFound')) return undefined;
  throw error;
}

/** Helm also uses this request to check that the cluster is reachable. */
export async function serverVersion(context: Context): Promise<string> {
  return str(await request(context, 'Get', '/version').catch(failWith('kubernetes cluster unreachable')), 'gitVersion');
}

/** Ctrl-C stops `work` and fails it, but the command lives on, so that it can record the failure or roll back. */
export async function cancellable(
  context: Context,
  name: string,
  work: (context: Context) => Promise<void>,
): Promise<void> {
  const kube = context.kube();
  const cancels: (() => void)[] = [];
  const io = interruptible({
    ...kube.io,
    onInterrupt(cancel) {
      cancels.push(cancel);
      return kube.io.onInterrupt(cancel);
    },
  });
  const server = new Server(io, kube.server.headers, kube.server.log);
  const done = io.deferred<void>();
  const { handlers } = context.task;
  for (const signal of ['INT', 'TERM'] as const)
    handlers.set(signal, () => {
      context.out(`Release ${name} has been cancelled.\n`);
      for (const cancel of cancels) cancel();
      done.reject(new HelmError('context canceled'));
    });
  work({ ...context, kube: () => ({ ...kube, io, server }) }).then(done.resolve, done.reject);
  await done.promise.finally(() => handlers.clear());
}
