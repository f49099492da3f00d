// The queue in front of a server. The program gets a request after the machine has done the request's work.
import type { Connection, ConnectionHandlers, Env, ListenHandlers } from '../env.ts';
import { CORES } from '../hardware.ts';
import { computeRequest, type RequestCost } from '../request-cost.ts';
import { continuesExchange } from './http-frame.ts';

/** Requests of one process that need CPU. A further one loses its connection, or is dropped if it is a datagram. */
export const MAX_WAITING_REQUESTS = 1_024;

/** A program that does little. docs/design/simulation.md has the sources of all costs. */
const USUAL_COST: RequestCost = { cpu: 300, memory: 16 * 1024, threads: CORES };

/** Calls `done` after one request's work. Returns false if the queue is full. */
type Enqueue = (done: () => void) => boolean;

/** The same process, with one queue for all its TCP and UDP ports. */
export function withRequestQueue(env: Env, given: Partial<RequestCost>): Env {
  const cost = { ...USUAL_COST, ...given };
  let waiting = 0;
  const enqueue: Enqueue = (done) => {
    if (waiting >= MAX_WAITING_REQUESTS) return false;
    waiting++;
    computeRequest(env, cost, () => {
      waiting--;
      done();
    });
    return true;
  };
  return {
    ...env,
    listen: (address, handlers) =>
      env.listen(address, { ...handlers, accept: (connection) => accept(env, enqueue, connection, handlers) }),
    datagrams(handlers, address) {
      // A socket without an address belongs to a client.
      if (address === undefined) return env.datagrams(handlers);
      let isOpen = true;
      const message = (payload: string, from: string): void =>
        void enqueue(() => {
          if (isOpen) handlers.message(payload, from);
        });
      const socket = env.datagrams({ ...handlers, message }, address);
      return {
        ...socket,
        close() {
          isOpen = false;
          socket.close();
        },
      };
    },
  };
}

/** An event of a connection that the program has not got yet. */
interface Pending {
  isReady: boolean;
  release?: () => void;
}

/** The events of a connection keep their order. So the program learns only after a request that its client has gone. */
function accept(env: Env, enqueue: Enqueue, connection: Connection, listener: ListenHandlers): ConnectionHandlers {
  const pending: Pending[] = [];
  let isOpen = true;
  const program = listener.accept({
    ...connection,
    close() {
      isOpen = false;
      connection.close();
    },
  });
  const inOrder = (deliver: () => void, event: Pending = { isReady: true }): void => {
    if (event.isReady && pending.length === 0) return deliver();
    // Each event gets a turn of its own, with its own cause.
    const turn = env.deferred<void>();
    event.release = turn.resolve;
    pending.push(event);
    env.spawn(async () => {
      await turn.promise;
      if (isOpen) deliver();
    });
  };
  return {
    message(payload) {
      const deliver = (): void => program.message?.(payload);
      if (continuesExchange(payload)) return inOrder(deliver);
      const request: Pending = { isReady: false };
      const hasRoom = enqueue(() => {
        request.isReady = true;
        while (pending[0]?.isReady === true) pending.shift()?.release?.();
      });
      if (hasRoom) return inOrder(deliver, request);
      connection.close();
      inOrder(() => program.close?.('reset'));
    },
    close: (reason, tls) => inOrder(() => program.close?.(reason, tls)),
  };
}
