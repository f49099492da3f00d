// The common part of programs that the API server calls as webhooks.
import type { KubeObject } from '../../api/types.gen.ts';
import { textToBase64 } from '../../lib/base64.ts';
import { parseJson, stringifyJson } from '../../lib/json-int64.ts';
import { isObject, isTooDeep } from '../../lib/json.ts';
import { isKeyPair } from '../../lib/x509/key-pair.ts';
import type { Credentials } from '../../sim/env.ts';
import type { Exchange } from '../../sim/net/http.ts';
import type { Task } from '../../unix/task.ts';
import { answerSafely } from './server.ts';

/** The members of an AdmissionRequest that the programs read. */
export interface AdmissionRequest<T = KubeObject> {
  readonly resource: { readonly group: string; readonly version: string; readonly resource: string };
  readonly subResource?: string;
  readonly name?: string;
  readonly operation: string;
  readonly object: T;
  readonly oldObject: T;
}

/** Returns the members of the response. It may throw at a request of a wrong shape. */
export type Reviewer<Request> = (request: Request) => object | Promise<object>;

export const ALLOWED = { allowed: true } as const;

export function denied(status: object): object {
  return { allowed: false, status: { metadata: {}, ...status } };
}

export function patched(path: string, value: unknown, op = 'add'): object {
  return { ...ALLOWED, patch: textToBase64(JSON.stringify([{ op, path, value }])), patchType: 'JSONPatch' };
}

/** A text says why the files are of no use, in the words of Go's LoadX509KeyPair. */
export function loadKeyPair(task: Task, certificateFile: string, keyFile: string): Credentials | string {
  const missing = [certificateFile, keyFile].find((file) => task.fs.kind(task.path(file)) !== 'file');
  if (missing !== undefined) return `open ${missing}: no such file or directory`;
  const [certificate, key] = [task.fs.read(task.path(certificateFile)), task.fs.read(task.path(keyFile))];
  if (!certificate.includes('-----BEGIN ')) return 'tls: failed to find any PEM data in certificate input';
  return isKeyPair(certificate, key) ? { certificate, key } : 'tls: private key does not match public key';
}

/** Answers a review of this kind in the version of the request. */
export function answerReview<Request>(task: Task, exchange: Exchange, kind: string, review: Reviewer<Request>): void {
  const { apiVersion, kind: given, request } = parsed(exchange.request.body);
  const refuse = (code: number, text: string): void =>
    exchange.respond(code, `${text}\n`, { 'content-type': 'text/plain; charset=utf-8' });
  if (given !== kind || !isObject(request)) return refuse(400, `Request could not be decoded: it is no ${kind}`);
  task.env.spawn(async () => {
    const members = await answerSafely(task, exchange.request, () => review(request as Request), undefined);
    if (members === undefined) return refuse(500, 'the request has values that this path cannot handle');
    const answer = { kind, apiVersion, response: { uid: request['uid'], ...members } };
    exchange.respond(200, stringifyJson(answer), { 'content-type': 'application/json' });
  });
}

function parsed(body: string): Readonly<Record<string, unknown>> {
  try {
    const value = isTooDeep(body) ? undefined : parseJson(body);
    return isObject(value) ? value : {};
  } catch (error) {
    if (error instanceof SyntaxError) return {};
    throw error;
  }
}
