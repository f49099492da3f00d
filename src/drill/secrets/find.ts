// Finds the values of Secrets in a drill's files, including files that are broken or that the drill doesn't use.
import { envLines } from '../../cli/kubectl/env-lines.ts';
import { at, list, record, str, strings } from '../../cli/kubectl/object.ts';
import { base64ToText, decodeBase64Error } from '../../lib/base64.ts';
import { readJson, type Json } from '../../lib/json.ts';
import { numberedDocuments, outlinesOf, type Outline } from '../../lib/source-lines/outline.ts';
import { readPem } from '../../lib/x509/pem.ts';
import { resolvePath } from '../../unix/file-system.ts';
import { InputFiles, isDataFile } from '../application/input-files.ts';
import type { DrillInput, HelmOptions } from '../result.ts';
import { fieldsIn, isCommonWord, publicValueTest, type Field } from './public-values.ts';

/** Plain data, so that it can pass between threads. It must never become part of a result. */
export interface Secrets {
  readonly values: readonly string[];
  /** The parts of those values that the manifests reveal anyway, such as the Service in a URL. They aren't replaced. */
  readonly revealed: readonly string[];
}

const SECRET_KIND = /\bkind\\?["']?\s*:\s*\\?["']?Secret\b/;
const ENV_FILE = /(?:^|\/)(?:\.env\b[^/]*|[^/]+\.env)$/;
const KEY_FILE = /^-----BEGIN [A-Z ]*PRIVATE KEY-----/m;
/** A chart may hash such a value or pass it to a container directly, so it need not appear in a Secret. */
const CREDENTIAL_NAME =
  /^(?!existing).*(?:passw(?:or)?d|passphrase|token|(?:api|access|secret|private)[_-]?key|(?:client|jwt)[_-]?secret)$/i;

/** `rendered`: objects that the files produce, such as those of a chart. */
export function findSecrets({ files, helm = {} }: DrillInput, rendered: readonly unknown[] = []): Secrets {
  const input = new InputFiles(files);
  const paths = input.below('/').filter((path) => !input.raw(path)?.includes('\0'));
  const textOf = (path: string): string => input.read(path) ?? '';
  const documents = paths
    .filter((path) => isDataFile(path) || SECRET_KIND.test(textOf(path)))
    .flatMap((path) => documentsIn(textOf(path)).map((value) => ({ path, value })));
  const objects = [...documents.map(({ value }) => value), ...rendered];
  const patchesSecrets = objects.some((object) =>
    fieldsIn(object).some(({ path, text }) => text === 'Secret' && path.endsWith('.target.kind')),
  );
  const isListed = (path: string): boolean =>
    documents.some((document) => textOf(document.path).includes(path.replace(/.*\//, '')));
  const direct = [
    ...objects.flatMap((object) => valuesIn(object, patchesSecrets)),
    ...documents.flatMap(({ path, value }) =>
      generatedValues(value, (name) => textOf(resolvePath(resolvePath(path, '..'), name))),
    ),
    ...paths.flatMap((path) => unparsedValues(textOf(path))),
    ...paths.filter((path) => ENV_FILE.test(path) && !isListed(path)).flatMap((path) => envValues(textOf(path))),
    ...paths.filter((path) => !isDataFile(path) && KEY_FILE.test(textOf(path))).map(textOf),
  ];
  const isManifest = (value: unknown): boolean => str(value, 'kind') !== '' || str(value, 'apiVersion') !== '';
  const settings = documents.flatMap(({ value }) => (isManifest(value) ? [] : fieldsIn(value)));
  const values = [...direct, ...secretSettings([...settings, ...overrides(helm)], direct)];
  const isPublic = publicValueTest(objects.filter(isManifest), paths);
  const parts = values.flatMap((value) => [value.trim(), ...(value.length < 500 ? value.split(/[^\w-]+/) : [])]);
  return { values: [...new Set(values)], revealed: [...new Set(parts)].filter(isPublic) };
}

const plainValue = ({ text, children }: Outline): Json => {
  if (children.size === 0) return text;
  const entries = [...children].map(([key, child]) => [key, plainValue(child)] as const);
  return children.has(0) ? entries.map(([, value]) => value) : Object.fromEntries(entries);
};

/** Every scalar is a string, as it was written. */
const documentsIn = (text: string): Json[] => outlinesOf(text).map(plainValue);

const decoded = (text: string): string => (decodeBase64Error(text) === undefined ? base64ToText(text) : text);
const textsIn = (value: unknown): string[] => fieldsIn(value).map(({ text }) => text);

/** The Secrets may be at any depth: in a List, in a patch, or in the annotation that `kubectl apply` leaves. */
function valuesIn(value: unknown, patchesSecrets: boolean, impliedKind = ''): string[] {
  if (typeof value === 'string') {
    const isEmbedded = SECRET_KIND.test(value) || /\bop["']?: /.test(value);
    const inner = isEmbedded ? documentsIn(value).filter((document) => typeof document !== 'string') : [];
    return valuesIn(inner, patchesSecrets);
  }
  if (Array.isArray(value)) return value.flatMap((item) => valuesIn(item, patchesSecrets, impliedKind));
  const kind = str(value, 'kind') || impliedKind;
  const target = str(value, 'op') === '' ? '' : str(value, 'path');
  return [
    ...(kind === 'Secret' ? [...textsIn(at(value, 'data')).map(decoded), ...textsIn(at(value, 'stringData'))] : []),
    ...(target.startsWith('/stringData') ? textsIn(at(value, 'value')) : []),
    ...(target.startsWith('/data') && patchesSecrets ? textsIn(at(value, 'value')).map(decoded) : []),
    ...Object.values(record(value)).flatMap((child) =>
      valuesIn(child, patchesSecrets, kind === 'SecretList' ? 'Secret' : ''),
    ),
  ];
}

/** A model that is configured from such a Secret couldn't start with the replacement. */
export const holdsConfiguration = (secret: unknown): boolean =>
  valuesIn(secret, false).some(
    (value) =>
      /\s/.test(value.trim()) &&
      /[;{}<]|\n/.test(value.trim()) &&
      readPem(value) === undefined &&
      readJson(value) === undefined,
  );

const afterKey = (pair: string): string => pair.slice(pair.indexOf('=') + 1);
const unquoted = (text: string): string => text.replace(/^(["'])(.*)\1$/s, '$2');

const envValues = (text: string): string[] =>
  envLines(text)
    .filter((line) => !line.trimStart().startsWith('#'))
    .map(afterKey);

function generatedValues(document: Json, read: (name: string) => string): string[] {
  const generators = str(document, 'kind') === 'SecretGenerator' ? [document] : list(document, 'secretGenerator');
  return generators.flatMap((generator) => [
    ...strings(generator, 'literals').map((literal) => unquoted(afterKey(literal))),
    ...strings(generator, 'files').map((source) => read(afterKey(source))),
    ...[...strings(generator, 'envs'), str(generator, 'env')].flatMap((name) => envValues(read(name))),
  ]);
}

/** Reads the literal values of a template, or of a document with a syntax error, line by line. */
function unparsedValues(content: string): string[] {
  if (!SECRET_KIND.test(content) && !content.includes('secretGenerator')) return [];
  return numberedDocuments(content).flatMap(({ text }) => {
    if (!text.includes('{{') && outlinesOf(text).length > 0) return [];
    if (text.includes('secretGenerator'))
      return [...text.matchAll(/^\s*- ["']?[\w.-]+=(.+?)["']?\s*$/gm)].map(([, value = '']) => value);
    if (!SECRET_KIND.test(text)) return [];
    let section = { name: '', indent: 0 };
    return text.split('\n').flatMap((line) => {
      const [, margin = '', key, rest = ''] = /^(\s*)(?:([\w./-]+):(?: +|$))?(.*)/.exec(line) ?? [];
      const isInside = section.name !== '' && (key === undefined || margin.length > section.indent);
      if (!isInside) section = { name: key === 'data' || key === 'stringData' ? key : '', indent: margin.length };
      if (!isInside || /\{\{|^[#|>]/.test(rest)) return [];
      const value = unquoted(rest.replace(/\s+#.*|\s+$/, ''));
      return section.name === 'data' ? decoded(value) : value;
    });
  });
}

function overrides({ set = [], setString = [], setJson = [] }: HelmOptions): Field[] {
  const field = (pair: string): Field => ({ path: `.${pair.replace(/=.*/s, '')}`, text: afterKey(pair) });
  return [
    ...[...set, ...setString].flatMap((pairs) => pairs.split(/(?<!\\),/)).map(field),
    ...setJson.map(field).flatMap(({ path, text }) => fieldsIn(readJson(text), path)),
  ];
}

/** A Helm value is secret if it ends up in a Secret or is named like a credential. The same setting in other values files is secret too. */
function secretSettings(settings: readonly Field[], secretValues: readonly string[]): string[] {
  const endsUpInSecret = (text: string): boolean =>
    secretValues.some((value) =>
      isCommonWord(text) ? value.trim() === text : value.includes(text.trim()) || value === decoded(text),
    );
  const paths = new Set(
    settings
      .filter(
        ({ path, text }) => CREDENTIAL_NAME.test(path.replace(/.*\./, '')) || (text !== '' && endsUpInSecret(text)),
      )
      .map(({ path }) => path),
  );
  // A value that is already encoded must stay valid base64, so it is replaced through its decoded form.
  const isEncoded = (text: string): boolean => secretValues.includes(decoded(text));
  return settings.filter(({ path, text }) => paths.has(path) && !isEncoded(text)).map(({ text }) => text);
}
