// Prints the text form from the server's OpenAPI v3 documents. Models kubectl/pkg/explain/v2.
import { hasFeature } from '../../../api/features.ts';
import type { Command, Context } from '../command.ts';
import { CliError, PlainError } from '../errors.ts';
import type { ApiResource } from '../discovery.ts';
import { apiVersionOf, at, list, splitApiVersion, str, strings } from '../object.ts';
import { discoveryOf } from '../selection.ts';
import type { Obj } from '../server.ts';
import { goValue } from '../../../lib/go-value.ts';
import { isObject, type Json } from '../../../lib/json.ts';
import { sortedKeys } from '../../../lib/order.ts';

export const explain: Command = {
  name: 'explain',
  group: 'Basic Commands (Intermediate)',
  short: 'Get documentation for a resource',
  usage: 'TYPE [--recursive=FALSE|TRUE] [--api-version=api-version-group] [-o|--output=plaintext|plaintext-openapiv2]',
  examples: ['kubectl explain pods', 'kubectl explain pods.spec.containers', 'kubectl explain deploy --recursive'],
  flags: [
    { name: 'recursive', type: 'bool', fallback: 'false', usage: 'The fields of fields as well.' },
    {
      name: 'recursive',
      short: 'R',
      type: 'bool',
      feature: 'KubectlExplainShorthand',
      usage: 'Include nested fields.',
    },
    { name: 'api-version', type: 'string', usage: 'Of this group and version (group/version).' },
    { name: 'output', short: 'o', type: 'string', fallback: 'plaintext', usage: 'plaintext or plaintext-openapiv2.' },
  ],
  run: runExplain,
};

async function runExplain(context: Context): Promise<void> {
  const [word, ...more] = context.args;
  if (word === undefined)
    throw new CliError(
      'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
    );
  if (more.length > 0) throw new CliError('We accept only this format: explain RESOURCE');
  const output = context.flags.string('output');
  if (!['plaintext', 'plaintext-openapiv2'].includes(output)) throw new CliError(`unrecognized format: ${output}`);
  const { name, path } = await partsOf(context, word.replace(/\.$/, '').split('.'));
  const resource = await resourceFor(context, name);
  const prefix = resource.group === '' ? `api/${resource.version}` : `apis/${resource.group}/${resource.version}`;
  const document = await context.server.json('GET', `/openapi/v3/${prefix}`);
  const Form = output === 'plaintext' ? Explanation : OldExplanation;
  new Form(context, document, resource).print(path);
}

/** A group and the path to a field may follow the resource: `deployments.apps.spec`. */
async function partsOf(
  context: Context,
  [plural = '', ...rest]: readonly string[],
): Promise<{ name: string; path: string[] }> {
  const word = plural.toLowerCase();
  // Reads discovery again if the kind is new.
  await discoveryOf(context).tryFind(plural);
  const named = (await discoveryOf(context).all()).filter((each) =>
    [each.plural, each.singular, each.kind.toLowerCase(), ...each.shortNames].includes(word),
  );
  // The core group has no name, so its resource takes all further words as fields.
  if (named[0]?.group === '' && named[0].plural === word) return { name: plural, path: rest };
  for (let count = rest.length; count > 0; count--) {
    const group = rest.slice(0, count).join('.');
    if (named.some((each) => each.group === group)) return { name: `${plural}.${group}`, path: rest.slice(count) };
  }
  return { name: plural, path: rest };
}

async function resourceFor(context: Context, name: string): Promise<ApiResource> {
  const discovery = discoveryOf(context);
  const wanted = context.flags.string('api-version');
  const found = await discovery.tryFind(name);
  if (found === undefined) throw new PlainError(`the server doesn't have a resource type "${name}"`);
  if (wanted === '' || wanted === apiVersionOf(found.group, found.version)) return found;
  const { group, version } = splitApiVersion(wanted);
  const other = (await discovery.all()).find(
    (each) => each.group === group && each.version === version && each.plural === found.plural,
  );
  if (other !== undefined) return other;
  throw new PlainError(
    `error: couldn't find resource for "${wanted.includes('/') ? '' : '/'}${wanted}, Resource=${found.plural}"`,
  );
}

const WIDTH = 76;
const OLD_WIDTH = 75;

class Explanation {
  protected readonly context: Context;
  private readonly document: Obj;
  protected readonly resource: ApiResource;

  constructor(context: Context, document: Obj, resource: ApiResource) {
    this.context = context;
    this.document = document;
    this.resource = resource;
  }

  print(path: readonly string[]): void {
    const { group, kind, version } = this.resource;
    const out = (line: string): void => this.context.out(`${line}\n`);
    if (group !== '') out(`GROUP:      ${group}`);
    out(`KIND:       ${kind}`);
    out(`VERSION:    ${version}\n`);
    const schema = this.find(path);
    const last = path.at(-1);
    if (last !== undefined) {
      out(`FIELD: ${last} <${this.typeOf(schema)}>`);
      const values = valuesOf(schema);
      out(values.length === 0 ? '\n' : `ENUM:\n${values.map((value) => `    ${value}\n`).join('')}`);
    }
    const text = this.descriptions(schema)
      .map((each) => `${each}\n`)
      .join('');
    out('DESCRIPTION:');
    for (const line of wrapped(text || '<empty>')) out(`    ${line}`);
    this.context.out(this.externalDocs(schema, '', '    ', WIDTH));
    if (Object.keys(this.fieldsOf(schema)).length > 0) out('FIELDS:');
    this.fields(schema, 1, []);
    out('');
  }

  private externalDocs(schema: Obj, headingIndent: string, indent: string, width: number): string {
    if (!hasFeature(this.context.io.release, 'KubectlExplainExternalDocs')) return '';
    const [text, url] = [str(schema, 'externalDocs', 'description'), str(schema, 'externalDocs', 'url')];
    const lines = [...(text === '' ? [] : wrapped(text, width)), ...(url === '' ? [] : [`URL: ${url}`])];
    if (lines.length === 0) return '';
    return `\n${headingIndent}EXTERNAL DOCS:\n${lines.map((line) => `${indent}${line}\n`).join('')}`;
  }

  protected find(path: readonly string[]): Obj {
    let schema: Obj = this.root();
    for (const name of path) {
      const fields = this.fieldsOf(schema);
      const next = Object.hasOwn(fields, name) ? fields[name] : undefined;
      if (next === undefined) throw new CliError(`field "${path.at(-1) ?? name}" does not exist`);
      schema = next;
    }
    return schema;
  }

  private root(): Obj {
    const schemas = at(this.document, 'components', 'schemas');
    const { group, kind, version } = this.resource;
    for (const schema of Object.values(isObject(schemas) ? (schemas as Obj) : {})) {
      const [gvk] = list(schema as Obj, 'x-kubernetes-group-version-kind');
      if (str(gvk, 'kind') === kind && str(gvk, 'group') === group && str(gvk, 'version') === version)
        return schema as Obj;
    }
    throw new CliError(`GVK ${apiVersionOf(group, version)}, Kind=${kind} not found in OpenAPI schema`);
  }

  /** `outer`: the types around this one. A type may contain itself. */
  private fields(schema: Obj, depth: number, outer: readonly Obj[]): void {
    const type = this.resolved(schema);
    if (outer.includes(type)) return;
    const required = strings(type, 'required');
    const indent = '  '.repeat(depth);
    const fields = this.fieldsOf(schema);
    for (const name of sortedKeys(fields)) {
      const field = fields[name] ?? {};
      const mark = required.includes(name) ? ' -required-' : '';
      this.context.out(`${indent}${name}\t<${this.typeOf(field)}>${mark}\n`);
      const values = valuesOf(field);
      const shown = values.length > MAX_VALUES ? [...values.slice(0, MAX_VALUES), '....'] : values;
      if (values.length > 0) this.context.out(`${indent}enum: ${shown.join(', ')}\n`);
      if (this.context.flags.bool('recursive')) this.fields(field, depth + 1, [...outer, type]);
      else {
        const text = str(field, 'description');
        const lines = text === '' ? ['<no description>'] : wrapped(text);
        const docs = this.externalDocs(field, `${indent}  `, `${indent}    `, WIDTH - indent.length);
        this.context.out(`${lines.map((line) => `${indent}  ${line}`).join('\n')}\n${docs}\n`);
      }
    }
  }

  /** The type's members. Looks through lists and maps. */
  protected fieldsOf(schema: Obj): Readonly<Record<string, Obj>> {
    const inner = this.resolved(schema);
    const properties = inner['properties'];
    return isObject(properties) ? (properties as Readonly<Record<string, Obj>>) : {};
  }

  protected resolved(schema: Obj): Obj {
    const items = schema['items'] ?? schema['additionalProperties'];
    if (isObject(items)) return this.resolved(items as Obj);
    const name = referenceOf(schema);
    if (name === '') return schema;
    const target = at(this.document, 'components', 'schemas', name);
    return isObject(target) ? (target as Obj) : schema;
  }

  protected typeOf(schema: Obj): string {
    if (isObject(schema['items'])) return `[]${this.typeOf(schema['items'] as Obj)}`;
    if (isObject(schema['additionalProperties']))
      return `map[string]${this.typeOf(schema['additionalProperties'] as Obj)}`;
    const name = referenceOf(schema);
    if (name === '') return ['', 'object'].includes(str(schema, 'type')) ? 'Object' : str(schema, 'type');
    const target = this.resolved(schema);
    const type = str(target, 'type');
    return type === '' || type === 'object' ? (name.split('.').at(-1) ?? name) : type;
  }

  /** The texts of a field, of its items and of its type. */
  protected descriptions(schema: Obj): string[] {
    const inner = schema['items'] ?? schema['additionalProperties'];
    const type = this.resolved(schema);
    const more = isObject(inner) ? this.descriptions(inner as Obj) : type === schema ? [] : [str(type, 'description')];
    return [str(schema, 'description'), ...more].filter((text) => text !== '');
  }
}

/** `--output=plaintext-openapiv2`. Models kubectl/pkg/explain. */
class OldExplanation extends Explanation {
  override print(path: readonly string[]): void {
    const { group, kind, version } = this.resource;
    const out = (line: string): void => this.context.out(`${line}\n`);
    const schema = this.find(path);
    const fields = this.fieldsOf(schema);
    const isObject = Object.keys(fields).length > 0;
    const last = path.at(-1);
    out(`KIND:     ${kind}\nVERSION:  ${apiVersionOf(group, version)}\n`);
    if (last !== undefined) out(`${isObject ? 'RESOURCE:' : 'FIELD:   '} ${last} <${this.typeOf(schema)}>\n`);
    const text = [...new Set(this.descriptions(schema))].join('\n');
    out(`DESCRIPTION:\n${this.indented(wrapped(text || '<empty>', OLD_WIDTH))}`);
    if (!isObject) return;
    out('\nFIELDS:');
    this.oldFields(schema, 1, []);
    if (this.context.flags.bool('recursive')) out('');
  }

  private oldFields(schema: Obj, depth: number, outer: readonly Obj[]): void {
    const type = this.resolved(schema);
    if (outer.includes(type)) return;
    const required = strings(type, 'required');
    const fields = this.fieldsOf(schema);
    for (const name of sortedKeys(fields)) {
      const field = fields[name] ?? {};
      const mark = required.includes(name) ? ' -required-' : '';
      this.context.out(`${'   '.repeat(depth)}${name}\t<${this.typeOf(field)}>${mark}\n`);
      if (!this.context.flags.bool('recursive'))
        this.context.out(`${this.indented(wrapped(str(field, 'description') || '<no description>', OLD_WIDTH))}\n\n`);
      else this.oldFields(field, depth + 1, [...outer, type]);
    }
  }

  private indented(lines: readonly string[]): string {
    return lines.map((line) => `     ${line}`).join('\n');
  }

  protected override typeOf(schema: Obj): string {
    const type = super.typeOf(schema);
    const [, outside = '', name = ''] = /^((?:\[\]|map\[string\])*)(.*)$/.exec(type) ?? [];
    return /^[A-Z]/.test(name) ? `${outside}Object` : type;
  }
}

/** A list of fields shows only the first values of an enum. */
const MAX_VALUES = 4;

function valuesOf(schema: Obj): string[] {
  return list(schema, 'enum').map((value: Json) => (value === '' ? '""' : goValue(value)));
}

function referenceOf(schema: Obj): string {
  const [first] = list(schema, 'allOf');
  const reference = str(first ?? schema, '$ref');
  return reference.slice(reference.lastIndexOf('/') + 1);
}

function wrapped(text: string, width = WIDTH): string[] {
  return text.split('\n').flatMap((paragraph) => {
    const lines: string[] = [];
    let line = '';
    // Keeps the blanks before a word unless the line breaks there. Models go-wordwrap.
    for (const [, space = '', word = ''] of paragraph.matchAll(/(\s*)(\S+)/g)) {
      if (line !== '' && line.length + space.length + word.length > width) {
        lines.push(line);
        line = word;
      } else line += space + word;
    }
    return [...lines, line];
  });
}
