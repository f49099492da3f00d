// Fills in the templates of a described image. Inserted values are escaped for their context, and never expanded again.
import { escapeHtml } from '../../lib/html-text.ts';
import { readJson } from '../../lib/json.ts';
import { MEBIBYTE } from '../../lib/limits.ts';
import { parseTemplate, type Placeholder } from '../../api/image-file/placeholders.ts';
import { FileError } from '../../unix/file-system.ts';
import type { Visit } from '../apps/service.ts';

export const MAX_RESPONSE_LENGTH = MEBIBYTE;

/** Something that a request needs is unavailable. The message is the value of `${error}`. */
export class Unavailable extends Error {
  override readonly name = 'Unavailable';
}

export interface Scope {
  readonly visit: Visit;
  /** The replies of calls and the values of counters, by `call:NAME` and `counter:NAME`. */
  readonly results?: ReadonlyMap<string, string>;
  readonly error?: string;
}

/** `isQuoted`: the value is inside a JSON string. */
type Escape = (value: string, place: Placeholder & { readonly isQuoted: boolean }) => string;

const verbatim: Escape = (value) => value;

/** Outside a string, a value that is JSON already stays as it is, so a route can pass on a count or a reply. */
const escapeJson: Escape = (value, { isQuoted }) => {
  if (isQuoted) return JSON.stringify(value).slice(1, -1);
  return readJson(value) === undefined ? JSON.stringify(value) : value;
};

/** A variable may hold a whole URL, but a visitor's parameter must not change the URL's structure. */
export const escapeInUrl: Escape = (value, { kind }) =>
  kind === 'query' ? encodeURIComponent(value.replace(/\p{Cs}/gu, '\ufffd')) : value.trim();

export function escapeFor(contentType: string): Escape {
  if (/^[^;]*(?:html|xml)/i.test(contentType)) return escapeHtml;
  return /^[^;]*json/i.test(contentType) ? escapeJson : verbatim;
}

/** Reports the errors of a file operation with the file's path. */
export function withFile<T>(path: string, operation: () => T): T {
  try {
    return operation();
  } catch (error) {
    throw error instanceof FileError ? new Unavailable(`${path}: ${error.message}`) : error;
  }
}

function valueOf({ kind, name, fallback }: Placeholder, { visit, results, error }: Scope): string | undefined {
  const { context, vars, fs } = visit.task;
  switch (kind) {
    case 'hostname':
      return context.hostname;
    case 'env':
      return vars.get(name);
    case 'query':
      return visit.value(name);
    case 'error':
      return error;
    case 'file':
      if (fallback !== undefined && !fs.isFile(name)) return undefined;
      // Like the shell's $(cat FILE), it drops the final newline.
      return withFile(name, () => fs.read(name)).replace(/\n$/, '');
    default:
      return results?.get(`${kind}:${name}`);
  }
}

/** Throws Unavailable. */
export function render(template: string, scope: Scope, escape = verbatim): string {
  let output = '';
  let isQuoted = false;
  for (const part of parseTemplate(template)) {
    if (typeof part === 'string') {
      for (const [mark] of part.matchAll(/\\.|"/g)) if (mark === '"') isQuoted = !isQuoted;
      output += part;
    } else output += escape(valueOf(part, scope) || (part.fallback ?? ''), { ...part, isQuoted });
    if (output.length > MAX_RESPONSE_LENGTH)
      throw new Unavailable(`the response exceeds Kubarium's limit of ${MAX_RESPONSE_LENGTH / MEBIBYTE} MiB`);
  }
  return output;
}
