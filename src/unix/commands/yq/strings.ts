// yq's functions for text: regular expressions, encodings and environment variables.
import { base64ToText, decodeBase64Error, textToBase64 } from '../../../lib/base64.ts';
import { joined } from '../../../lib/limits.ts';
import { goRegexpOf, type Match, type Regexp } from '../../../lib/regexp.ts';
import { formatted } from '../jq/functions.ts';
import { readDocument } from './documents.ts';
import { propertiesText, table } from './flat-formats.ts';
import {
  amend,
  at,
  budget,
  isNull,
  isNumber,
  list,
  map,
  NotSimulated,
  plain,
  scalar,
  string,
  typeOf,
  YqError,
  type Node,
} from './nodes.ts';
import { split } from './operators.ts';
import { partsOf, type Expression } from './parser.ts';
import { jsonText, yamlText } from './print.ts';
import { each, read, type Operator, type Operators, type Scope } from './scope.ts';

/** A scalar's own text, or the YAML of a map or list. */
export const textOf = (node: Node): string => (node.kind === 'scalar' ? node.text : yamlText(node).trimEnd());

function stringOf(node: Node, { op }: Expression): string {
  if (typeOf(node) !== '!!str') throw new YqError(`cannot use ${op} with ${node.tag}, can only operate on strings`);
  budget.spend(node.text.length / 32);
  return node.text;
}

const argumentText = (argument: Expression | undefined, node: Node, scope: Scope): string =>
  read(argument, node, scope)[0]?.text ?? '';

const converting = (convert: (text: string, scope: Scope) => string): Operator =>
  each((node, call, scope) => at(node, string(convert(stringOf(node, call), scope))));
const encoding = (encode: (node: Node, call: Expression) => string): Operator =>
  each((node, call) => {
    const text = encode(node, call);
    return at(node, string(node.lacksNewline ? text.replace(/\n$/, '') : text));
  });

function regexpOf(pattern: string): Regexp {
  budget.spend(10 + pattern.length);
  const compiled = goRegexpOf(pattern);
  if (typeof compiled === 'string') throw new YqError(compiled);
  return compiled.regexp;
}

function matchesIn(node: Node, call: Expression, scope: Scope): { regexp: Regexp; found: readonly Match[] } {
  const [pattern = '', flags = ''] = call.args.map((argument) => argumentText(argument, node, scope));
  if (!/^g?$/.test(flags)) throw new YqError(`'${flags}' is not a valid option for match. To ignore case, use "(?i)"`);
  const [regexp, text] = [regexpOf(pattern), stringOf(node, call)];
  const first = regexp.exec(text);
  return { regexp, found: flags === 'g' ? [...regexp.matchAll(text)] : (first && [first]) || [] };
}

const groupNode = (text: string | undefined): Node => (text === undefined ? plain(null) : string(text));
const groupName = ({ names }: Regexp, group: number): string | undefined =>
  Object.keys(names).find((name) => names[name] === group);
const record = (fields: Readonly<Record<string, Node>>): Node =>
  map(Object.entries(fields).map(([name, value]) => [string(name), value]));

function matchNode(match: Match, regexp: Regexp): Node {
  const [whole, ...groups] = [...match].map((text, group) => {
    const name = groupName(regexp, group);
    const [offset, length] = [plain(match.starts[group] ?? -1), plain(text?.length ?? 0)];
    return { string: groupNode(text), offset, length, ...(name !== undefined && { name: string(name) }) };
  });
  return record({ ...whole, captures: list(groups.map(record)) });
}

/** Replaces all matches. As in Go, `$1x` names the group `1x`. */
function substituted(node: Node, call: Expression, scope: Scope): string {
  const parts = call.args.flatMap((argument) => partsOf(argument, ','));
  if (parts.length !== 2) throw new YqError('sub takes a pattern and a replacement');
  const [pattern = '', template = ''] = parts.map((part) => argumentText(part, node, scope));
  let end = -1;
  return regexpOf(pattern).replace(stringOf(node, call), (match) => {
    // Go skips an empty match that directly follows another match.
    const isSkipped = match[0] === '' && match.index === end;
    end = match.index + match[0].length;
    if (isSkipped) return '';
    return template.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (_, braced?: string, bare?: string) => {
      const name = braced ?? bare;
      if (name === undefined) return '$';
      return (Object.hasOwn(match.groups, name) ? match.groups[name] : match[Number(name)]) ?? '';
    });
  });
}

function withVariables(text: string, { task }: Scope): string {
  return text.replace(/\$(?:\$|(\w+)|\{(\w+)(?:(:?)[-=]([^}$]*))?\}|(\{))/g, (_, ...groups: (string | undefined)[]) => {
    const [bare, name = bare, colon, fallback = '', unknown] = groups;
    if (unknown !== undefined) throw new NotSimulated('this form of ${…} in envsubst');
    const value = name === undefined ? '$' : task.vars.get(name);
    return value === undefined || (value === '' && colon === ':') ? fallback : value;
  });
}

function fromBase64(text: string): string {
  const padded = text.trim().padEnd(Math.ceil(text.trim().length / 4) * 4, '=');
  const error = decodeBase64Error(padded);
  if (error !== undefined) throw new YqError(error);
  return base64ToText(padded);
}

/** Each stretch between single quotes is quoted from its first unsafe character on. */
const shellQuoted = (text: string): string =>
  text.replace(/'|[^\w@%+=:,./'-][^']*/g, (part) => (part === "'" ? "\\'" : `'${part}'`));

const upcase = converting((text) => text.toUpperCase());
const downcase = converting((text) => text.toLowerCase());
const decode = each((node) =>
  at(node, amend(readDocument(node.text).root, { lacksNewline: !node.text.endsWith('\n') })),
);
const toYaml = encoding((node, { text }) =>
  node.kind === 'scalar' ? `${node.text}\n` : yamlText(node, Number(text || 2)),
);
const toCsv = encoding((node) => table(node, ','));
const toTsv = encoding((node) => table(node, '\t'));

export const TEXT_FUNCTIONS: Operators = {
  '@base64': converting(textToBase64),
  '@base64d': each((node) => at(node, string(fromBase64(node.text)))),
  '@csv': toCsv,
  '@json': encoding((node) => jsonText(node, 0)),
  '@jsond': decode,
  '@props': encoding(propertiesText),
  '@sh': converting(shellQuoted),
  '@tsv': toTsv,
  '@uri': converting((text) => formatted('uri', text).replaceAll('%20', '+')),
  '@yaml': toYaml,
  '@yamld': decode,
  asciidowncase: downcase,
  asciiupcase: upcase,
  downcase,
  envsubst: converting(withVariables),
  fromjson: decode,
  fromyaml: decode,
  tocsv: toCsv,
  tojson: encoding((node, { text }) => (text === '0' ? jsonText(node, 0) : `${jsonText(node, Number(text || 2))}\n`)),
  tonumber: each((node) => {
    if (isNumber(scalar(node.text))) return at(node, scalar(node.text));
    throw new YqError(`cannot convert node value [${node.text}] of tag ${node.tag} to number`);
  }),
  toprops: encoding(propertiesText),
  tostring: each((node) => at(node, { ...string(textOf(node)), ...(node.tag !== '!!str' && { style: 'double' }) })),
  totsv: toTsv,
  toyaml: toYaml,
  trim: converting((text) => text.trim()),
  upcase,
};

export const TEXT_FUNCTIONS_WITH_ARGUMENT: Operators = {
  capture: each((node, call, scope) => {
    const { regexp, found } = matchesIn(node, call, scope);
    const field = (text: string | undefined, index: number) =>
      [scalar(groupName(regexp, index + 1) ?? '', '!!str'), groupNode(text)] as const;
    return found.map((match) => at(node, map(match.slice(1).map(field))));
  }),
  join: each((node, { args }, scope) => {
    if (node.kind !== 'seq') throw new YqError(`cannot join with ${node.tag}, can only join arrays of scalars`);
    const parts = node.items.map((item) => (isNull(item) ? '' : item.text));
    return at(node, string(joined(parts, argumentText(args[0], node, scope))));
  }),
  match: each((node, call, scope) => {
    const { regexp, found } = matchesIn(node, call, scope);
    return found.map((match) => at(node, matchNode(match, regexp)));
  }),
  split: each((node, call, scope) => {
    if (call.args.length > 1) throw new YqError('split takes one separator');
    return isNull(node) ? [] : at(node, split(stringOf(node, call), argumentText(call.args[0], node, scope)));
  }),
  sub: each((node, call, scope) => at(node, string(substituted(node, call, scope)))),
  test: each((node, call, scope) => at(node, plain(matchesIn(node, call, scope).found.length > 0))),
};
