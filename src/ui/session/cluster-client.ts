import { Dashboard, parseGatewayOutput } from '../../api/protocols/gateway.ts';
import { Endpoint } from '../../cluster/topology.ts';
import { RpcFailure, type StreamHandlers } from '../../sim/net/http.ts';
import { wholeAnswer, type RawClient } from './raw-client.ts';
import { highestNumber } from './gateway-link.ts';
import type { Run } from './run.ts';

/** The API of a run's cluster. Each request is an input of the run, and the laptop sends it. */
export function createClusterClient({ control, dashboard, options }: Run): RawClient {
  /** Exchanges without their end, by number. */
  const open = new Map<number, StreamHandlers>();
  // A replayed run has used some numbers.
  let last = highestNumber(options.recording?.inputs ?? [], Dashboard.process);
  dashboard.add((text) => hear(open, text));
  const client: RawClient = {
    raw: (request) => wholeAnswer((handlers) => client.rawStream(request, handlers)),
    rawStream({ method, path, headers = {}, body = '' }, handlers) {
      const id = ++last;
      open.set(id, handlers);
      const agent = { 'user-agent': 'dashboard', accept: 'application/json', ...headers };
      void control.request({ t: 'request', id, conn: 1, method, path, headers: agent, body }).then((sent) => {
        if (!sent && open.delete(id)) handlers.fail?.(new RpcFailure('cancelled', true, Endpoint));
      });
      return {
        send: (data, channel = 0) => void control.request({ t: 'data', id, channel, data }),
        end: () => void control.request({ t: 'end', id }),
        cancel() {
          if (open.delete(id)) void control.request({ t: 'cancel', id, why: 'the dashboard no longer needs it' });
        },
      };
    },
  };
  return client;
}

function hear(open: Map<number, StreamHandlers>, text: string): void {
  const output = parseGatewayOutput(text);
  if (output === undefined) return;
  if (output.t === 'started') {
    const lost = [...open.values()];
    open.clear();
    for (const handlers of lost) handlers.fail?.(new RpcFailure('reset', false, Endpoint));
    return;
  }
  const handlers = open.get(output.id);
  if (handlers === undefined) return;
  switch (output.t) {
    case 'answer':
      open.delete(output.id);
      handlers.head?.(output);
      return handlers.end?.();
    case 'head':
      return handlers.head?.({ ...output, body: '' });
    case 'data':
      return handlers.data?.(output.data, output.channel);
    case 'end':
      open.delete(output.id);
      return handlers.end?.();
    case 'fail':
      open.delete(output.id);
      // The process tells the reason in the words of a client. The last argument keeps them.
      return handlers.fail?.(new RpcFailure('reset', output.definite, Endpoint, output.text));
  }
}
