import type { IncomingMessage, ServerResponse } from 'node:http';

const REASONS: Readonly<Record<number, string>> = {
  400: 'BadRequest',
  403: 'Forbidden',
  413: 'RequestEntityTooLarge',
  429: 'TooManyRequests',
  503: 'ServiceUnavailable',
};

/** An error that the gateway itself answers. */
export interface Refusal {
  readonly code: number;
  readonly message: string;
}

/** Upstream's words, both for max-in-flight and for flow control. */
export const TOO_MANY: Refusal = { code: 429, message: 'Too many requests, please try again later.' };

/** A metav1.Status, for the gateway's own answers. */
export function statusBody(code: number, message: string): string {
  const reason = REASONS[code] ?? 'InternalError';
  return `${JSON.stringify({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason, code })}\n`;
}

/** Answers with an error in the API's form. The rest of the request is read and dropped. */
export function refuse(request: IncomingMessage, response: ServerResponse, { code, message }: Refusal): void {
  const body = statusBody(code, message);
  response.writeHead(code, {
    'content-type': 'application/json',
    'content-length': Buffer.byteLength(body),
    connection: 'close',
  });
  response.end(body);
  request.resume();
}
