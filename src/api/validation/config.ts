// Models the rules for ConfigMaps, Secrets and ServiceAccounts of pkg/apis/core/validation.
import { deepEqual } from '../../lib/json.ts';
import { sortedKeys } from '../../lib/order.ts';
import { utf8Length } from '../../lib/fnv.ts';
import { decodeBase64 } from '../../lib/base64.ts';
import { CONFIG_MAP } from '../kinds/config-map/kind.ts';
import { SECRET } from '../kinds/secret/kind.ts';
import { configMapKey } from '../names.ts';
import type { ConfigMap, Secret } from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import { complaints, forbiddenField, IMMUTABLE, invalid, required, tooLong } from './field.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import { jsonKind } from '../decode.ts';
import { scanJson } from '../json-scan.ts';

const SIZE_LIMIT = 1024 * 1024;
const FROZEN = 'field is immutable when `immutable` is set';

export function validateConfigMap(map: ConfigMap): FieldErrors {
  return [...validateObjectMeta(CONFIG_MAP, map), ...validateConfigData(map)];
}

function validateConfigData(map: ConfigMap): FieldErrors {
  const errors: FieldErrors = [];
  let size = 0;
  for (const key of sortedKeys(map.data ?? {})) {
    errors.push(...complaints(`data[${key}]`, key, configMapKey(key)));
    if (map.binaryData?.[key] !== undefined) {
      errors.push(invalid(`data[${key}]`, key, 'duplicate of key present in binaryData'));
    }
    size += utf8Length(map.data?.[key] ?? '');
  }
  for (const key of sortedKeys(map.binaryData ?? {})) {
    errors.push(...complaints(`binaryData[${key}]`, key, configMapKey(key)));
    size += decodeBase64(map.binaryData?.[key] ?? '').length;
  }
  if (size > SIZE_LIMIT) errors.push(tooLong('[]', SIZE_LIMIT));
  return errors;
}

export function validateConfigMapUpdate(next: ConfigMap, old: ConfigMap): FieldErrors {
  const errors = validateObjectMetaUpdate(next, old);
  if (old.immutable === true) {
    if (next.immutable !== true) errors.push(forbiddenField('immutable', FROZEN));
    if (!deepEqual(next.data ?? {}, old.data ?? {})) errors.push(forbiddenField('data', FROZEN));
    if (!deepEqual(next.binaryData ?? {}, old.binaryData ?? {})) errors.push(forbiddenField('binaryData', FROZEN));
  }
  return [...errors, ...validateConfigData(next)];
}

export function validateSecret(secret: Secret): FieldErrors {
  return [...validateObjectMeta(SECRET, secret), ...validateSecretData(secret)];
}

function validateSecretData(secret: Secret): FieldErrors {
  const errors: FieldErrors = [];
  const data = secret.data ?? {};
  let size = 0;
  for (const key of sortedKeys(data)) {
    errors.push(...complaints(`data[${key}]`, key, configMapKey(key)));
    size += decodeBase64(data[key] ?? '').length;
  }
  if (size > SIZE_LIMIT) errors.push(tooLong('data', SIZE_LIMIT));
  return [...errors, ...validateSecretType(secret)];
}

const ACCOUNT_NAME = 'kubernetes.io/service-account.name';

/** Only an SSH key must be non-empty. TLS and basic-auth keys just have to exist. */
function validateSecretType({ type, data = {}, metadata }: Secret): FieldErrors {
  const missing = (...keys: string[]): FieldErrors =>
    keys.filter((key) => data[key] === undefined).map((key) => required(`data[${key}]`));
  switch (type) {
    case 'kubernetes.io/service-account-token':
      return metadata.annotations?.[ACCOUNT_NAME] ? [] : [required(`metadata.annotations[${ACCOUNT_NAME}]`)];
    case 'kubernetes.io/dockercfg':
      return validateRegistryLogin(data['.dockercfg'], 'data[.dockercfg]');
    case 'kubernetes.io/dockerconfigjson':
      return validateRegistryLogin(data['.dockerconfigjson'], 'data[.dockerconfigjson]');
    case 'kubernetes.io/basic-auth': {
      const errors = missing('username', 'password');
      return errors.length === 2 ? errors : [];
    }
    case 'kubernetes.io/ssh-auth':
      return data['ssh-privatekey'] ? [] : [required('data[ssh-privatekey]')];
    case 'kubernetes.io/tls':
      return missing('tls.crt', 'tls.key');
    default:
      return [];
  }
}

/** Go decodes the login into a map, which takes a JSON object or null. */
function validateRegistryLogin(base64: string | undefined, path: string): FieldErrors {
  if (base64 === undefined) return [required(path)];
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(decodeBase64(base64));
  const reject = (problem: string): FieldErrors => [invalid(path, '<secret contents redacted>', problem)];
  const { error } = scanJson(text);
  if (error !== undefined) return reject(error);
  const found = jsonKind(JSON.parse(text));
  if (found === 'object') return [];
  return reject(`json: cannot unmarshal ${found} into Go value of type map[string]interface {}`);
}

export function validateSecretUpdate(next: Secret, old: Secret): FieldErrors {
  const errors = validateObjectMetaUpdate(next, old);
  if (next.type !== old.type) errors.push(invalid('type', next.type, IMMUTABLE));
  if (old.immutable === true) {
    if (next.immutable !== true) errors.push(forbiddenField('immutable', FROZEN));
    if (!deepEqual(next.data ?? {}, old.data ?? {})) errors.push(forbiddenField('data', FROZEN));
  }
  return [...errors, ...validateSecretData(next)];
}
