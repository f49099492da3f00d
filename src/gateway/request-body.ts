import type { IncomingMessage, ServerResponse } from 'node:http';
import { bytesToText } from '../lib/byte-text.ts';
import { PROTOBUF, protobufToJson, ProtobufError, UnknownKind } from './protobuf.ts';
import { refuse, TOO_MANY } from './status-body.ts';

/** Upstream's MaxRequestBodyBytes. The gateway refuses longer bodies; they never become an input of the run. */
export const BODY_LIMIT = 3 * 1024 * 1024;

/**
 * Reads the whole body and passes it on as the cluster reads it. Answers 413 as soon as the body is known to be too long, and
 * 429 when `hold` takes no more bytes.
 */
export function readBody(
  request: IncomingMessage,
  response: ServerResponse,
  hold: (bytes: number) => boolean,
  then: (body: string) => void,
): void {
  const tooLong = (): void =>
    refuse(request, response, { code: 413, message: `Request entity too large: limit is ${BODY_LIMIT}` });
  if (Number(request.headers['content-length'] ?? 0) > BODY_LIMIT) return tooLong();
  if (request.headers.expect !== undefined) response.writeContinue();
  const pieces: Buffer[] = [];
  let length = 0;
  const take = (piece: Buffer): void => {
    length += piece.length;
    const fits = length <= BODY_LIMIT;
    if (fits && hold(piece.length)) {
      pieces.push(piece);
      return;
    }
    request.off('data', take).off('end', finish);
    if (fits) refuse(request, response, TOO_MANY);
    else tooLong();
  };
  const finish = (): void => {
    const body = asJson(request, response, Buffer.concat(pieces));
    if (body !== undefined) then(body);
  };
  // A broken chunk ends the request without an `end` event, so such a request never becomes an input.
  request.on('data', take).on('end', finish);
}

const isProtobuf = (request: IncomingMessage): boolean =>
  request.headers['content-type']?.split(';')[0]?.trim() === PROTOBUF;

/** The simulated API servers read JSON, so the gateway translates protobuf. */
function asJson(request: IncomingMessage, response: ServerResponse, bytes: Buffer): string | undefined {
  if (bytes.length === 0 || !isProtobuf(request)) return bytesToText(bytes);
  try {
    const json = protobufToJson(bytes);
    request.headers['content-type'] = 'application/json';
    return json;
  } catch (error) {
    // The API server has the message for an unknown kind.
    if (error instanceof UnknownKind) return '';
    if (!(error instanceof ProtobufError)) throw error;
    refuse(request, response, { code: 400, message: error.message });
    return undefined;
  }
}
