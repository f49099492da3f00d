import { aboutOf, pathTo } from './discovery.ts';
import type { ApiResource } from './discovery.ts';
import { asError, hasReason } from './errors.ts';
import type { Obj, Server } from './server.ts';

/** An object requested by name. Models cli-runtime/pkg/resource.Info.Get. */
export interface Named {
  readonly resource: ApiResource;
  /** '' for cluster-wide resources. */
  readonly namespace: string;
  readonly name: string;
}

/** Throws StatusError, about the namespace if that is missing. */
export async function namedObject(server: Server, named: Named): Promise<Obj> {
  const { resource, namespace, name } = named;
  try {
    return await server.json('GET', pathTo(resource, namespace, name), { about: aboutOf(named) });
  } catch (error) {
    throw await explainMissing(server, named, error);
  }
}

/** Returns the request's error, or an error about the namespace if that is missing. */
export async function explainMissing(
  server: Server,
  { namespace, name }: Pick<Named, 'namespace' | 'name'>,
  error: unknown,
): Promise<Error> {
  if (!hasReason(error, 'NotFound') || name === '' || namespace === '' || namespace === 'default')
    return asError(error);
  try {
    await server.json('GET', `/api/v1/namespaces/${namespace}`);
    return error;
  } catch (missing) {
    return hasReason(missing, 'NotFound') ? missing : error;
  }
}
