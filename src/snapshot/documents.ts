// Finds the objects in the text that kubectl printed.
import { list, str } from '../cli/kubectl/object.ts';
import { normalText } from '../lib/decode-text.ts';
import { isObject, readJson, type JsonObject } from '../lib/json.ts';
import { parseYaml, splitYamlDocuments, YamlError } from '../lib/yaml/index.ts';
import { SnapshotError } from './input.ts';

/** Larger YAML Lists are parsed item by item, because the parser limits the size of a document. */
const LARGE_YAML = 1e6;
const FIRST_DATA_LINE = /^(?:[ \t]*[{[]|(?:apiVersion|kind|items|metadata):|- )/m;

/** The documents of a file. Throws SnapshotError, without the parsers' messages because they may quote a secret. */
export function documentsOf(path: string, content: string): unknown[] {
  const whole = readJson(content);
  if (whole !== undefined) return [whole];
  const text = withoutLogs(normalText(content));
  const isJson = /[{[]/.test(FIRST_DATA_LINE.exec(text)?.[0] ?? '');
  return isJson ? jsonDocuments(path, text) : splitYamlDocuments(text).map((part) => yamlDocument(path, part));
}

/** The objects of a document, which may be a List, a typed list whose items have no kind, or an array as jq prints it. */
export function objectsOf(document: unknown): JsonObject[] {
  return onlyObjects([document].flat()).flatMap((object) => {
    const kind = str(object, 'kind');
    if (!kind.endsWith('List')) return [object];
    const type = { apiVersion: str(object, 'apiVersion'), kind: kind.slice(0, -'List'.length) };
    return onlyObjects(list(object, 'items')).map((item) => ({ ...type, ...item }));
  });
}

const onlyObjects = (values: readonly unknown[]): JsonObject[] => values.filter(isObject) as JsonObject[];

/** `kubectl cluster-info dump` prints each container's log between the lists. */
function withoutLogs(text: string): string {
  const [first = '', ...others] = text.split('==== START logs for ');
  const afterLog = (part: string): string => {
    const end = part.lastIndexOf('==== END logs for ');
    return end < 0 ? '' : part.slice(end).replace(/.*/, '');
  };
  return first + others.map(afterLog).join('');
}

/** Skips the lines between documents, such as kubectl's warnings. */
function jsonDocuments(path: string, text: string): unknown[] {
  const documents: unknown[] = [];
  const starts = /^[ \t]*[{[]|(?<=[}\]])[{[]/gm;
  for (let found = starts.exec(text); found !== null; found = starts.exec(text)) {
    const end = endOfJson(text, found.index);
    if (end === undefined) throw new SnapshotError(`${path} ends in the middle of its JSON, so it is incomplete.`);
    const document = readJson(text.slice(found.index, end));
    if (document === undefined) throw new SnapshotError(`${path} isn't valid JSON.`);
    documents.push(document);
    starts.lastIndex = end;
  }
  return documents;
}

function endOfJson(text: string, start: number): number | undefined {
  let depth = 0;
  let isQuoted = false;
  for (let index = start; index < text.length; index++) {
    const character = text[index];
    if (character === '"') isQuoted = !isQuoted;
    else if (isQuoted) index += Number(character === '\\');
    else if (character === '{' || character === '[') depth++;
    else if ((character === '}' || character === ']') && --depth === 0) return index + 1;
  }
  return undefined;
}

function yamlDocument(path: string, text: string): unknown {
  try {
    const head = text.length > LARGE_YAML ? /^items:\n(?=- )/m.exec(text) : null;
    if (head === null) return parseYaml(text);
    const rest = text.slice(head.index + head[0].length);
    const end = /^[^\s#-]/m.exec(rest)?.index ?? rest.length;
    const type = parseYaml(text.slice(0, head.index) + rest.slice(end));
    const items = rest.slice(0, end).split(/^(?=- )/m);
    return { ...(isObject(type) && type), items: items.flatMap(parseYaml) };
  } catch (error) {
    throw error instanceof YamlError ? new SnapshotError(`${path} is neither valid JSON nor valid YAML.`) : error;
  }
}
