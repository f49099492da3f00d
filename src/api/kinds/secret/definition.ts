import { bytesToText } from '../../../lib/byte-text.ts';
import { decodeBase64 } from '../../../lib/base64.ts';
import { defaultSecret } from '../../defaults/cluster.ts';
import { define } from '../../definition.ts';
import { AGE, NAME, ageOf } from '../../table.ts';
import type { Secret } from '../../types.gen.ts';
import { validateSecret, validateSecretUpdate } from '../../validation/config.ts';
import { SECRET } from './kind.ts';

/** A TLS secret should contain a certificate and its key. Models warningsForSecret. */
function certificateWarnings({ type, data = {} }: Secret): string[] {
  if (type !== 'kubernetes.io/tls') return [];
  const without = Object.entries({ certificate: 'tls.crt', key: 'tls.key' }).find(
    ([, name]) => !bytesToText(decodeBase64(data[name] ?? '')).includes('-----BEGIN '),
  );
  return without === undefined ? [] : [`tls: failed to find any PEM data in ${without[0]} input`];
}

export const secretDefinition = define<Secret>({
  kind: SECRET,
  setDefaults: defaultSecret,
  prepareForUpdate: (secret, old) => {
    if ((secret.type ?? '') === '' && old.type !== undefined) secret.type = old.type;
  },
  validate: validateSecret,
  validateUpdate: validateSecretUpdate,
  warnings: certificateWarnings,
  table: {
    columns: [NAME, { name: 'Type' }, { name: 'Data' }, AGE],
    cells(object, now) {
      const { type = '', data = {} } = object;
      return [object.metadata.name, type, Object.keys(data).length, ageOf(object, now)];
    },
  },
});
