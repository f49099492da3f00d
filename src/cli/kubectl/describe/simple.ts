import { hasFeature } from '../../../api/features.ts';
import { base64ToText, decodeBase64 } from '../../../lib/base64.ts';
import { isObject } from '../../../lib/json.ts';
import { goValue } from '../../../lib/go-value.ts';
import { annotationsOf, bool, list, nameOf, namespaceOf, str, stringMap } from '../object.ts';
import { writeEvents } from './events.ts';
import { writeLimits, writeQuotas } from './policy.ts';
import { DescribeWriter, labelLines, LEVEL_0, LEVEL_1, multiline, timeText, writeHead } from './writer.ts';
import type { Describer } from './writer.ts';
import type { Obj } from '../server.ts';
import { pathTo } from '../discovery.ts';
import type { Context } from '../command.ts';
import { discoveryOf } from '../selection.ts';

function writeIdentity(writer: DescribeWriter, object: Obj): void {
  writeHead(writer, object, namespaceOf(object) !== '');
}

export function writeTimedConditions(writer: DescribeWriter, conditions: readonly Obj[]): void {
  if (conditions.length === 0) return;
  writer.write(LEVEL_0, 'Conditions:\n');
  writer.write(LEVEL_1, 'Type\tStatus\tLastTransitionTime\tReason\tMessage\n');
  writer.write(LEVEL_1, '----\t------\t------------------\t------\t-------\n');
  for (const each of conditions) {
    const since = timeText(str(each, 'lastTransitionTime'));
    writer.line(LEVEL_1, str(each, 'type'), str(each, 'status'), since, str(each, 'reason'), str(each, 'message'));
  }
}

export const namespace: Describer = {
  group: '',
  kind: 'Namespace',
  async describe(context, object) {
    const writer = new DescribeWriter();
    writeIdentity(writer, object);
    writer.line(LEVEL_0, 'Status:', str(object, 'status', 'phase'));
    writeTimedConditions(writer, list(object, 'status', 'conditions'));
    const quotas = await objectsIn(context, 'resourcequotas', nameOf(object));
    if (quotas?.length === 0) writer.write(LEVEL_0, '\nNo resource quota.\n');
    else if (quotas !== undefined) {
      writer.write(LEVEL_0, '\n');
      writeQuotas(writer, quotas);
    }
    const limits = await objectsIn(context, 'limitranges', nameOf(object));
    if (limits?.length === 0) writer.write(LEVEL_0, '\nNo LimitRange resource.\n');
    else if (limits !== undefined) {
      writer.write(LEVEL_0, '\nResource Limits\n');
      writeLimits(writer, ' ', ...limits);
    }
    return writer.finish();
  },
};

/** The namespace's objects of a kind, or undefined if the server does not serve the kind. */
async function objectsIn(context: Context, plural: string, namespace: string): Promise<readonly Obj[] | undefined> {
  const resource = (await discoveryOf(context).all()).find((each) => each.plural === plural && each.group === '');
  if (resource === undefined) return undefined;
  return list(await context.server.json('GET', pathTo(resource, namespace)), 'items');
}

export const configMap: Describer = {
  group: '',
  kind: 'ConfigMap',
  async describe(context, object, events) {
    const writer = new DescribeWriter();
    writeIdentity(writer, object);
    writer.write(LEVEL_0, '\nData\n====\n');
    const data = stringMap(object, 'data');
    for (const key of Object.keys(data).sort()) writer.write(LEVEL_0, `${key}:\n----\n${data[key] ?? ''}\n\n`);
    writer.write(LEVEL_0, '\nBinaryData\n====\n');
    const binary = stringMap(object, 'binaryData');
    for (const key of Object.keys(binary).sort())
      writer.write(LEVEL_0, `${key}: ${decodeBase64(binary[key] ?? '').length} bytes\n`);
    writer.write(LEVEL_0, '\n');
    writeEvents(context, writer, await events(object));
    return writer.finish();
  },
};

export const secret: Describer = {
  group: '',
  kind: 'Secret',
  describe(_context, object) {
    const writer = new DescribeWriter();
    writeIdentity(writer, object);
    writer.write(LEVEL_0, `\nType:\t${str(object, 'type')}\n`);
    writer.write(LEVEL_0, '\nData\n====\n');
    const data = stringMap(object, 'data');
    const isToken = str(object, 'type') === 'kubernetes.io/service-account-token';
    for (const key of Object.keys(data).sort()) {
      const shown =
        key === 'token' && isToken ? base64ToText(data[key] ?? '') : `${decodeBase64(data[key] ?? '').length} bytes`;
      writer.line(LEVEL_0, `${key}:`, shown);
    }
    return Promise.resolve(writer.finish());
  },
};

export const serviceAccount: Describer = {
  group: '',
  kind: 'ServiceAccount',
  async describe(context, object, events) {
    const writer = new DescribeWriter();
    writeIdentity(writer, object);
    const names = list(object, 'imagePullSecrets').map((each) => str(each, 'name'));
    multiline(writer, 'Image pull secrets', names.sort());
    writeEvents(context, writer, await events(object));
    return writer.finish();
  },
};

export const priorityClass: Describer = {
  group: 'scheduling.k8s.io',
  kind: 'PriorityClass',
  async describe(context, object, events) {
    const writer = new DescribeWriter();
    writer.line(LEVEL_0, 'Name:', nameOf(object));
    writer.line(LEVEL_0, 'Value:', str(object, 'value'));
    writer.line(LEVEL_0, 'GlobalDefault:', String(bool(object, 'globalDefault')));
    writer.line(LEVEL_0, 'PreemptionPolicy:', str(object, 'preemptionPolicy') || '<unset>');
    writer.line(LEVEL_0, 'Description:', str(object, 'description'));
    const annotations = labelLines(annotationsOf(object));
    writer.line(LEVEL_0, 'Annotations:', annotations.length === 0 ? '<none>' : annotations.join(','));
    writeEvents(context, writer, await events(object));
    return writer.finish();
  },
};

const OMITTED = new Set([
  '.metadata.managedFields',
  '.metadata.name',
  '.metadata.namespace',
  '.metadata.labels',
  '.metadata.annotations',
]);

/** Describes kinds without their own describer: prints every field with a label made from its name. */
export const generic: Describer = {
  group: '*',
  kind: '*',
  async describe(context, object, events) {
    const writer = new DescribeWriter();
    writeHead(writer, object);
    writeContent(writer, 0, object, '', hasFeature(context.io.release, 'KubectlDescribeFields'));
    writeEvents(context, writer, await events(object));
    return writer.finish();
  },
};

function writeContent(
  writer: DescribeWriter,
  level: number,
  content: Readonly<Record<string, unknown>>,
  prefix: string,
  keepsAcronyms: boolean,
): void {
  for (const field of Object.keys(content).sort()) {
    const path = `${prefix}.${field}`;
    if (OMITTED.has(path)) continue;
    const value = content[field];
    const label = labelFor(field, keepsAcronyms);
    if (isObject(value)) {
      writer.write(level, `${label}:\n`);
      writeContent(writer, level + 1, value, path, keepsAcronyms);
    } else if (Array.isArray(value)) {
      writer.write(level, `${label}:\n`);
      for (const each of value) {
        if (isObject(each)) writeContent(writer, level + 1, each, path, keepsAcronyms);
        else writer.write(level + 1, `${goValue(each)}\n`);
      }
    } else writer.line(level, `${label}:`, goValue(value));
  }
}

const ACRONYMS = new Set(['API', 'URL', 'UID', 'OSB', 'GUID']);

function labelFor(field: string, keepsAcronyms: boolean): string {
  if (field === '' || /[^A-Za-z-]/.test(field)) return field;
  // A kept acronym stays joined to the next word, as in "Pod CIDRs".
  const words = keepsAcronyms ? /[A-Z]{3,}[a-z]+|[A-Z]+(?![a-z])|[A-Z]?[a-z]+|-/g : /[A-Z]+(?![a-z])|[A-Z]?[a-z]+|-/g;
  return (field.match(words) ?? [field])
    .map((word) => {
      if (ACRONYMS.has(word.toUpperCase())) return word.toUpperCase();
      return word.charAt(0).toUpperCase() + (keepsAcronyms ? word.slice(1) : word.slice(1).toLowerCase());
    })
    .join(' ');
}
