// One request over the network, for `fetch`, `http` and `https`.
import type { HttpClientCalls, OutgoingRequest, ResponseEvent, TlsSettings } from '../../protocol-net.ts';
import { Handle, hostCalls } from '../host.ts';
import { process } from '../process.ts';
import { tlsOf, type TlsOptions } from './wire.ts';

const host = hostCalls<HttpClientCalls>();

/** `receive` gets no event after `end` or `error`. Returns a function that closes the connection. */
export function sendRequest(request: OutgoingRequest, receive: (event: ResponseEvent) => void): () => void {
  const handle: Handle<ResponseEvent> = new Handle((event) => {
    if (event.type === 'end' || event.type === 'error') handle.close();
    receive(event);
  });
  const abort = (): void => {
    handle.close();
    host.httpAbort(handle.id);
  };
  try {
    host.httpRequest(handle.id, request);
  } catch (error) {
    abort();
    throw error;
  }
  return abort;
}

export function clientTls(options: TlsOptions): TlsSettings {
  return tlsOf(options, Boolean(options.rejectUnauthorized ?? process.env['NODE_TLS_REJECT_UNAUTHORIZED'] !== '0'));
}
