// Converts custom resources between versions with a webhook. Models apiextensions-apiserver/pkg/apiserver/conversion.
import { plainError, quote } from '../../../api/status.ts';
import type { KubeObject, WebhookConversion } from '../../../api/types.gen.ts';
import { validateAnnotations, validateLabels } from '../../../api/validation/metadata.ts';
import { isObject } from '../../../lib/json.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Server } from '../server.ts';
import { memberObject, withMetadata } from '../storage/objects.ts';
import { newUid } from '../uid.ts';
import { callWebhook, WebhookError } from '../webhooks/client.ts';

const TIMEOUT = 30 * SECOND;

/** Returns the objects in the wanted version. All need a conversion. Throws ApiError. */
export async function convertByWebhook(
  server: Server,
  { clientConfig = {}, conversionReviewVersions }: WebhookConversion,
  objects: readonly KubeObject[],
  desiredAPIVersion: string,
): Promise<KubeObject[]> {
  const [first] = objects;
  if (first === undefined) return [];
  const prefix = `conversion webhook for ${first.apiVersion}, Kind=${first.kind}`;
  const uid = newUid(server.env);
  const version = conversionReviewVersions.find((name) => name === 'v1' || name === 'v1beta1') ?? 'v1';
  const review = { kind: 'ConversionReview', apiVersion: `apiextensions.k8s.io/${version}` };
  let converted: readonly unknown[];
  try {
    const request = { uid, desiredAPIVersion, objects };
    converted = objectsIn(
      await callWebhook(server, clientConfig, { ...review, request }, TIMEOUT),
      version === 'v1' && uid,
    );
  } catch (error) {
    throw error instanceof WebhookError ? plainError(`${prefix} failed: ${error.message}`) : error;
  }
  if (converted.length !== objects.length)
    throw plainError(`${prefix} returned ${converted.length} objects, expected ${objects.length}`);
  return objects.map((original, i) => {
    const result = checked(converted[i], original, desiredAPIVersion);
    if (typeof result !== 'string') return result;
    throw plainError(`${prefix} returned invalid converted object at index ${i}: ${result}`);
  });
}

/** `uid`: the answer must repeat it. The older version of the review need not. */
function objectsIn(review: object, uid: string | false): readonly unknown[] {
  const response = memberObject(review, 'response');
  if (response === undefined) throw new WebhookError('no response provided');
  const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
  if (uid !== false && response['uid'] !== uid)
    throw new WebhookError(`expected response.uid=${quote(uid)}, got ${quote(textOf(response['uid']))}`);
  const { status, message } = memberObject(response, 'result') ?? {};
  if (status !== 'Success')
    throw new WebhookError(textOf(message) || `response.result.status was '${textOf(status)}', not 'Success'`);
  return Array.isArray(response['convertedObjects']) ? response['convertedObjects'] : [];
}

/** A conversion may change no metadata but labels and annotations. A text says what is wrong. */
function checked(converted: unknown, original: KubeObject, apiVersion: string): KubeObject | string {
  const metadata = isObject(converted) ? memberObject(converted, 'metadata') : undefined;
  if (!isObject(converted) || metadata === undefined) return 'missing metadata in converted object';
  const shown = (value: unknown): string => (typeof value === 'string' ? value : '');
  if (converted['apiVersion'] !== apiVersion)
    return `invalid groupVersion (expected ${apiVersion}, received ${shown(converted['apiVersion'])})`;
  if (converted['kind'] !== original.kind)
    return `invalid kind (expected ${original.kind}, received ${shown(converted['kind'])})`;
  for (const name of ['name', 'namespace', 'uid'] as const)
    if (shown(metadata[name]) !== shown(original.metadata[name]))
      return `must have the same ${name === 'uid' ? 'UID' : name}: ${shown(original.metadata[name])} != ${shown(metadata[name])}`;
  const [labels, annotations] = [textsOf(metadata['labels']), textsOf(metadata['annotations'])];
  if (labels === false || annotations === false) return 'labels and annotations must be maps of strings';
  const [error] = [
    ...validateLabels(labels, 'metadata.labels'),
    ...validateAnnotations(annotations, 'metadata.annotations'),
  ];
  if (error !== undefined) return `${error.field}: ${error.message}`;
  return withMetadata(
    { ...converted, apiVersion, kind: original.kind, metadata: original.metadata },
    { labels, annotations },
  );
}

function textsOf(value: unknown): Record<string, string> | undefined | false {
  if (value === undefined || value === null) return undefined;
  const entries = isObject(value) ? Object.entries(value) : [['', null] as const];
  const texts = entries.flatMap(([key, text]) => (typeof text === 'string' ? [[key, text] as const] : []));
  return texts.length === entries.length && Object.fromEntries(texts);
}
