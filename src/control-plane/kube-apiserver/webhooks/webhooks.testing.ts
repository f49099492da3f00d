// An API server whose webhooks are functions.
import type { MinorVersion } from '../../../api/releases.ts';
import { textToBase64 } from '../../../lib/base64.ts';
import { RpcFailure, type CreateHttpClient } from '../../../sim/net/http.ts';
import { createHarness, type Harness, type Parsed } from '../harness.testing.ts';

/** Returns members of the response, which allows the request by default. `delay`: microseconds. `review` replaces the whole answer. */
export type WebhookHandler = (request: Parsed) => { delay?: number; review?: object; [member: string]: unknown };

export interface WebhookHarness extends Harness {
  /** The paths and requests of all calls. */
  readonly calls: { readonly path: string; readonly request: Parsed }[];
  /** Creates a configuration whose webhooks have the names of their paths. */
  install(phase: 'mutating' | 'validating', webhooks: Readonly<Record<string, object>>): Promise<Parsed>;
}

export const CONFIGURATIONS = '/apis/admissionregistration.k8s.io/v1';

export const rule = (resources: string, operations = '*', more: object = {}): object => ({
  rules: [{ apiGroups: ['*'], apiVersions: ['*'], resources: resources.split(' '), operations: [operations], ...more }],
});

export const patchOf = (...operations: readonly object[]): { patchType: string; patch: string } => ({
  patchType: 'JSONPatch',
  patch: textToBase64(JSON.stringify(operations)),
});

export async function createWebhookHarness(
  answers: Readonly<Record<string, WebhookHandler>>,
  version?: MinorVersion,
): Promise<WebhookHarness> {
  const calls: WebhookHarness['calls'] = [];
  const createHttpClient: CreateHttpClient = (env, address) => ({
    address,
    certificate: undefined,
    close: () => undefined,
    stream: () => {
      throw new Error('a stream was not expected');
    },
    async request({ path: target, body = '' }, { timeout = 0 } = {}) {
      const path = target.slice(1, target.indexOf('?'));
      const { request, ...type }: Parsed = JSON.parse(body);
      calls.push({ path, request });
      const answer = answers[path];
      if (answer === undefined) throw new RpcFailure('refused', true, address);
      const { delay = 1000, review, ...response } = answer(request);
      await env.sleep(Math.min(delay, timeout));
      if (delay > timeout) throw new RpcFailure('timeout', false, address);
      const whole = review ?? { ...type, response: { uid: request.uid, allowed: true, ...response } };
      return { status: 200, headers: {}, body: JSON.stringify(whole) };
    },
  });
  const harness = await createHarness({ createHttpClient, version });
  const install: WebhookHarness['install'] = async (phase, webhooks) => {
    const { body } = await harness.call('POST', `${CONFIGURATIONS}/${phase}webhookconfigurations`, {
      metadata: { name: Object.keys(webhooks).join('.') },
      webhooks: Object.entries(webhooks).map(([name, fields]) => ({
        name: `${name}.example.org`,
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        clientConfig: { url: `https://10.0.0.9/${name}` },
        ...fields,
      })),
    });
    await harness.advance(100_000);
    return body;
  };
  return { ...harness, calls, install };
}
