// Users choose the CRDs, so objects can have newer fields, or any content at all. These shapes name the supported part.
import { isObject } from '../../lib/json.ts';
import type { Gateway, GatewayClass, HTTPRoute, ReferenceGrant } from './types.ts';

/** `'A|B'`: one of these texts. `''`: any text. `0`: a number. `null`: anything. A key with `!` is required. */
type Shape = string | number | null | readonly [Shape] | { readonly [key: string]: Shape };

const REFERENCE = { group: '', kind: '', namespace: '', 'name!': '', port: 0 };
const PARENT = { ...REFERENCE, sectionName: '' };
const CONDITIONS = [{ 'type!': '', 'status!': '', reason: '', message: '', observedGeneration: 0 }] as const;
const PAIR = { 'name!': '', 'value!': '' };
const HEADERS = { set: [PAIR], add: [PAIR], remove: [''] } as const;
const REWRITE = { hostname: '', path: { type: '', replaceFullPath: '', replacePrefixMatch: '' } };
const FILTER = {
  type: 'RequestHeaderModifier|ResponseHeaderModifier|RequestRedirect|URLRewrite',
  requestHeaderModifier: HEADERS,
  responseHeaderModifier: HEADERS,
  requestRedirect: { ...REWRITE, scheme: 'http|https', port: 0, statusCode: 0 },
  urlRewrite: REWRITE,
};
const EXACT = [{ type: 'Exact', ...PAIR }] as const;
const SELECTOR: Shape = { matchLabels: null, matchExpressions: [{ 'key!': '', 'operator!': '', values: [''] }] };

const LISTENER: Shape = {
  'name!': '',
  'port!': 0,
  'protocol!': '',
  hostname: '',
  tls: { mode: 'Terminate', certificateRefs: [REFERENCE] },
  allowedRoutes: { kinds: [{ group: '', 'kind!': '' }], namespaces: { from: 'All|Same|Selector', selector: SELECTOR } },
};

const GATEWAY: Shape = {
  'gatewayClassName!': '',
  'listeners!': [LISTENER],
  addresses: [null],
  infrastructure: { labels: null, annotations: null, parametersRef: REFERENCE },
};

const RULE: Shape = {
  name: '',
  matches: [{ path: { type: 'Exact|PathPrefix', value: '' }, method: '', headers: EXACT, queryParams: EXACT }],
  filters: [FILTER],
  backendRefs: [{ ...REFERENCE, weight: 0, filters: [FILTER] }],
  timeouts: { request: '', backendRequest: '' },
};

const ROUTE: Shape = { parentRefs: [PARENT], hostnames: [''], rules: [RULE] };

const isList = (shape: Shape): shape is readonly [Shape] => Array.isArray(shape);

/** The types and the required fields are right. Other fields and other texts may be there. */
function fits(value: unknown, shape: Shape): boolean {
  if (shape === null) return true;
  if (typeof shape !== 'object') return typeof value === typeof shape;
  if (isList(shape)) return Array.isArray(value) && value.every((item) => fits(item, shape[0]));
  if (!isObject(value)) return false;
  return Object.entries(shape).every(([key, part]) => {
    const field = value[key.replace('!', '')];
    return field === undefined ? !key.endsWith('!') : fits(field, part);
  });
}

/** The paths of the fields and values that a shape does not name. */
function beyond(value: unknown, shape: Shape, path: string): string[] {
  if (typeof shape === 'string' && typeof value === 'string')
    return shape === '' || shape.split('|').includes(value) ? [] : [`${path}: ${value}`];
  if (shape === null || typeof shape !== 'object') return [];
  if (isList(shape))
    return Array.isArray(value) ? value.flatMap((one, i) => beyond(one, shape[0], `${path}[${i}]`)) : [];
  if (!isObject(value)) return [];
  const parts = new Map(Object.entries(shape).map(([key, part]) => [key.replace('!', ''), part]));
  const unknown = Object.keys(value).filter((key) => !parts.has(key));
  return [
    ...[...parts].flatMap(([key, part]) => beyond(value[key], part, `${path}.${key}`)),
    ...unknown.sort().map((key) => `${path}.${key}`),
  ];
}

export const unsupportedInGateway = ({ spec }: Gateway): string[] => beyond(spec, GATEWAY, 'spec');
export const unsupportedInRoute = ({ spec }: HTTPRoute): string[] => beyond(spec, ROUTE, 'spec');

export const isGatewayClass = (object: unknown): object is GatewayClass =>
  fits(object, { 'spec!': { 'controllerName!': '' }, status: { conditions: CONDITIONS } });

export const isGateway = (object: unknown): object is Gateway =>
  fits(object, {
    'metadata!': {},
    'spec!': GATEWAY,
    status: {
      addresses: [{ 'value!': '' }],
      conditions: CONDITIONS,
      listeners: [{ 'name!': '', 'conditions!': CONDITIONS }],
    },
  });

export const isRoute = (object: unknown): object is HTTPRoute =>
  fits(object, {
    'metadata!': {},
    'spec!': ROUTE,
    status: { parents: [{ 'parentRef!': PARENT, 'conditions!': CONDITIONS }] },
  });

export const isGrant = (object: unknown): object is ReferenceGrant =>
  fits(object, { spec: { 'from!': [{}], 'to!': [{}] } });
