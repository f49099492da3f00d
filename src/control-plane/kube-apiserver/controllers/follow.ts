import type { Kind } from '../../../api/kind.ts';
import type { Server } from '../server.ts';

/** Calls the listener when the server's cache of a kind is ready, and after each of its changes. It adds no watch on etcd. */
export function follow(server: Server, kind: Kind, listener: () => void): void {
  const { cache } = server.storage(kind);
  server.env.spawn(async () => {
    while (!(await cache.fresh(0)));
    cache.listen(cache.revision, { event: listener, closed: () => follow(server, kind, listener) });
    listener();
  });
}
