import { textToBase64 } from '../../../../lib/base64.ts';
import { standsForBytes } from '../../../../lib/byte-text.ts';
import type { Command } from '../../command.ts';
import { createGenerated, generatorFlags, oneName } from '../../generate.ts';
import { withHash } from '../../append-hash.ts';
import { keyValues, SOURCE_FLAGS } from './key-values.ts';

export const createConfigMap: Command = {
  name: 'configmap',
  aliases: ['cm'],
  short: 'Create a config map from a local file, directory or literal value',
  usage: 'NAME [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none]',
  flags: [...generatorFlags('kubectl-create'), ...SOURCE_FLAGS],
  async run(context) {
    const name = oneName(context);
    const given = Object.entries(keyValues(context, 'configmap'));
    const data = given.filter(([, value]) => !standsForBytes(value));
    const binaryData = given.flatMap(([key, value]) => (standsForBytes(value) ? [[key, textToBase64(value)]] : []));
    const object = {
      kind: 'ConfigMap',
      apiVersion: 'v1',
      metadata: { name },
      ...(data.length === 0 ? {} : { data: Object.fromEntries(data) }),
      ...(binaryData.length === 0 ? {} : { binaryData: Object.fromEntries(binaryData) }),
    };
    await createGenerated(context, withHash(context, object), 'configmap');
  },
};
