// Models apiserver/pkg/endpoints/request/requestinfo.go.
import { FieldSelectorError, parseFieldSelector, requiredValue, type FieldSelector } from '../../api/field-selector.ts';
import { pathSegment } from '../../api/names.ts';
import { unescapeUrl } from '../../lib/url.ts';
import { memoize } from '../../lib/memoize.ts';

export interface RequestInfo {
  readonly isResourceRequest: boolean;
  readonly path: string;
  /** get, list, watch, create, update, patch, delete, deletecollection, proxy, or the method in lower case. */
  readonly verb: string;
  readonly apiPrefix: string;
  readonly group: string;
  readonly version: string;
  readonly namespace: string;
  readonly resource: string;
  readonly subresource: string;
  readonly name: string;
  readonly parts: readonly string[];
  readonly fieldSelector: FieldSelector;
}

const NAMESPACE_SUBRESOURCES = new Set(['status', 'finalize']);

/** Many requests without a query have the same path. */
const withoutQuery = memoize((request) => {
  const space = request.indexOf(' ');
  return readRequest(request.slice(0, space), request.slice(space + 1), NO_QUERY);
});

const NO_QUERY = new URLSearchParams();

export function requestInfoOf(method: string, path: string, query: URLSearchParams): RequestInfo {
  return query.size === 0 ? withoutQuery(`${method} ${path}`) : readRequest(method, path, query);
}

function readRequest(method: string, path: string, query: URLSearchParams): RequestInfo {
  const segments = path.split('/').filter((part) => part !== '');
  const info = { ...EMPTY, path, verb: method.toLowerCase() };
  const prefix = segments[0];
  const grouped = prefix === 'apis';
  if ((prefix !== 'api' && !grouped) || segments.length < (grouped ? 4 : 3)) return info;
  const decoded = segments.map(unescapeUrl);
  const group = grouped ? (decoded[1] ?? '') : '';
  const version = decoded[grouped ? 2 : 1] ?? '';
  const { namespace, parts } = scopeOf(decoded.slice(grouped ? 3 : 2));
  const name = parts[1] ?? '';
  const fieldSelector = name === '' ? (tryFieldSelector(query.get('fieldSelector') ?? '') ?? []) : [];
  return {
    isResourceRequest: true,
    path,
    verb: verbOf(method, name, query),
    apiPrefix: prefix,
    group,
    version,
    namespace,
    resource: parts[0] ?? '',
    name: name !== '' ? name : nameFromSelector(method, fieldSelector),
    subresource: parts[2] ?? '',
    parts,
    fieldSelector,
  };
}

const EMPTY: RequestInfo = {
  isResourceRequest: false,
  path: '',
  verb: '',
  apiPrefix: '',
  group: '',
  version: '',
  namespace: '',
  resource: '',
  subresource: '',
  name: '',
  parts: [],
  fieldSelector: [],
};

function scopeOf(rest: readonly string[]): { namespace: string; parts: readonly string[] } {
  if (rest[0] !== 'namespaces') return { namespace: '', parts: rest };
  const name = rest[1] ?? '';
  if (rest.length > 2 && !NAMESPACE_SUBRESOURCES.has(rest[2] ?? '')) return { namespace: name, parts: rest.slice(2) };
  return { namespace: name, parts: rest };
}

function verbOf(method: string, name: string, query: URLSearchParams): string {
  switch (method) {
    case 'POST':
      return 'create';
    case 'PUT':
      return 'update';
    case 'PATCH':
      return 'patch';
    case 'DELETE':
      return name === '' ? 'deletecollection' : 'delete';
    case 'GET':
    case 'HEAD':
      if (name !== '') return 'get';
      return isTrue(query.get('watch')) ? 'watch' : 'list';
    default:
      return method.toLowerCase();
  }
}

export function isTrue(text: string | null): boolean {
  return text !== null && text !== '' && text !== '0' && text.toLowerCase() !== 'false';
}

/** For authorization, a list with a name in its field selector names that object. */
function nameFromSelector(method: string, selector: FieldSelector): string {
  const name = method === 'GET' ? (requiredValue(selector, 'metadata.name') ?? '') : '';
  return pathSegment(name).length === 0 ? name : '';
}

/** Undefined for an invalid selector. Authorization then ignores it, and the handler reports the error. */
export function tryFieldSelector(text: string): FieldSelector | undefined {
  try {
    return parseFieldSelector(text);
  } catch (error) {
    if (error instanceof FieldSelectorError) return undefined;
    throw error;
  }
}
