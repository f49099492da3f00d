import { Cloud, CLOUD_CONFIG, type CloudFailure } from '../api/protocols/cloud.ts';
import type { JsonObject } from '../lib/json.ts';
import type { Env } from '../sim/env.ts';
import { createHttpClient } from '../sim/net/http-client.ts';
import { RpcFailure } from '../sim/net/http.ts';
import { RequestFailure } from './request-failure.ts';

/** The cloud refused a request. */
export class CloudError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** A client of the cloud's API. A path is relative to the API's version: `disks/data`. */
export interface CloudClient {
  get<T extends JsonObject>(path: string): Promise<T>;
  send(method: 'PUT' | 'POST' | 'DELETE', path: string, body?: JsonObject): Promise<JsonObject>;
  close(): void;
}

/** `config`: the file with the client's token. */
export function createCloudClient(env: Env, userAgent: string, config: string = CLOUD_CONFIG): CloudClient {
  const client = createHttpClient(env, Cloud.api, { protocol: 'cloud', userAgent });

  async function request(method: string, path: string, body?: JsonObject): Promise<JsonObject> {
    const token = /^token = (\S+)$/m.exec(env.disk.read(config) ?? '')?.[1] ?? '';
    const init = {
      method,
      path: `/v1/${path}`,
      headers: { authorization: `Bearer ${token}` },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    };
    try {
      const answer = await client.request(init);
      // The API answers with JSON.
      const content = JSON.parse(answer.body === '' ? '{}' : answer.body) as JsonObject;
      if (answer.status < 400) return content;
      throw new CloudError(answer.status, `${answer.status}: ${(content as CloudFailure).error}`);
    } catch (error) {
      throw error instanceof RpcFailure ? new RequestFailure(error, init) : error;
    }
  }

  return {
    // The caller names the type that the contract gives to this path.
    get: async <T extends JsonObject>(path: string) => (await request('GET', path)) as T,
    send: request,
    close: () => client.close(),
  };
}

/** Whether the cloud refused the request, or did not answer. */
export function isCloudFailure(error: unknown): error is Error {
  return error instanceof CloudError || error instanceof RpcFailure;
}
