// Creates the Swagger 2.0 document for older clients from the OpenAPI v3 documents.
import { isObject } from '../../../lib/json.ts';

/** `custom`: the schemas of custom kinds, which have the form of Swagger 2.0 already. */
export function openApiV2(version: string, documents: readonly unknown[], custom: object): Record<string, unknown> {
  const definitions: Record<string, unknown> = {};
  const paths: Record<string, unknown> = {};
  for (const each of documents) {
    const document = asSwagger(each);
    if (!isObject(document)) continue;
    Object.assign(paths, document['paths']);
    if (isObject(document['components'])) Object.assign(definitions, document['components']['schemas']);
  }
  return {
    swagger: '2.0',
    info: { title: 'Kubernetes', version },
    paths,
    definitions: { ...custom, ...definitions },
  };
}
/** Converts references, parameters and answers to Swagger 2.0. */
function asSwagger(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(asSwagger);
  if (!isObject(value)) return value;
  const [only] = Array.isArray(value['allOf']) ? value['allOf'] : [];
  if (isObject(only) && typeof only['$ref'] === 'string') {
    const { allOf: _, default: __, ...rest } = value;
    return { ...rest, ...reference(only['$ref']) };
  }
  if (typeof value['$ref'] === 'string') return reference(value['$ref']);
  if (typeof value['in'] === 'string' && isObject(value['schema'])) {
    const { schema, ...rest } = value;
    return { ...rest, ...schema };
  }
  const result: Record<string, unknown> = {};
  for (const [key, member] of Object.entries(value)) {
    if (key !== 'requestBody' && key !== 'content') result[key] = asSwagger(member);
  }
  return result;
}

function reference(target: string): { readonly $ref: string } {
  return { $ref: target.replace('#/components/schemas/', '#/definitions/') };
}
