// The fields of HTTPRoute.
import {
  checked,
  choice,
  CONDITIONS,
  CONTROLLER,
  GROUP,
  HOSTNAME,
  integer,
  list,
  LOCAL_REFERENCE,
  matching,
  nonEmpty,
  object,
  PORT,
  referenceTo,
  STRING,
  SUBDOMAIN,
  text,
  withDefault,
  type Rule,
  type Schema,
} from './schema-parts.ts';

const MAX_RULES = 16;

const pair = (maxLength: number): Record<string, Schema> => ({
  'name!': text(1, 256, "^[A-Za-z0-9!#$%&'*+\\-.^_\\x60|~]+$"),
  'value!': text(1, maxLength),
});

const HEADER_MODIFIER = object({
  set: list(object(pair(4096)), 16, 'name'),
  add: list(object(pair(4096)), 16, 'name'),
  remove: { ...list(STRING, 16), 'x-kubernetes-list-type': 'set' },
});

const PATH_MODIFIER = checked(
  object({
    'type!': choice('ReplaceFullPath ReplacePrefixMatch'),
    replaceFullPath: text(undefined, 1024),
    replacePrefixMatch: text(undefined, 1024),
  }),
  ...['FullPath', 'PrefixMatch'].flatMap((end): Rule[] => [
    [
      `self.type != 'Replace${end}' || has(self.replace${end})`,
      `replace${end} must be specified when type is set to 'Replace${end}'`,
    ],
    [
      `self.type == 'Replace${end}' || !has(self.replace${end})`,
      `type must be 'Replace${end}' when replace${end} is set`,
    ],
  ]),
);

const backend = (more: Readonly<Record<string, Schema>> = {}): Schema =>
  checked(object({ ...referenceTo('', 'Service'), port: PORT, ...more }), [
    `has(self.port) || size(self.group) > 0 || self.kind != 'Service'`,
    'Must have port for Service reference',
  ]);

const MIRROR = checked(
  object({
    'backendRef!': backend(),
    percent: integer({ minimum: 0, maximum: 100 }),
    fraction: checked(
      object({ 'numerator!': integer({ minimum: 0 }), denominator: integer({ minimum: 1, default: 100 }) }),
      ['self.numerator <= self.denominator', 'numerator must be less than or equal to denominator'],
    ),
  }),
  [
    '!has(self.percent) || !has(self.fraction)',
    'Only one of percent or fraction may be specified in HTTPRequestMirrorFilter',
  ],
);

const REDIRECT = object({
  scheme: choice('http https'),
  hostname: SUBDOMAIN,
  port: PORT,
  path: PATH_MODIFIER,
  statusCode: { type: 'integer', enum: [301, 302], default: 302 },
});

/** The type of a filter, its field, and the field's schema. */
const FILTER_TYPES = [
  ['RequestHeaderModifier', 'requestHeaderModifier', HEADER_MODIFIER],
  ['ResponseHeaderModifier', 'responseHeaderModifier', HEADER_MODIFIER],
  ['RequestMirror', 'requestMirror', MIRROR],
  ['RequestRedirect', 'requestRedirect', REDIRECT],
  ['URLRewrite', 'urlRewrite', object({ hostname: SUBDOMAIN, path: PATH_MODIFIER })],
  ['ExtensionRef', 'extensionRef', object(LOCAL_REFERENCE)],
] as const;

const FILTER = checked(
  object({
    'type!': choice(FILTER_TYPES.map(([type]) => type).join(' ')),
    ...Object.fromEntries(FILTER_TYPES.map(([, field, schema]) => [field, schema])),
  }),
  ...FILTER_TYPES.flatMap(([type, field]): Rule[] => [
    [`self.type == '${type}' || !has(self.${field})`, `filter.${field} must be nil if the filter.type is not ${type}`],
    [`self.type != '${type}' || has(self.${field})`, `filter.${field} must be specified for ${type} filter.type`],
  ]),
);

const FILTERS = checked(
  list(FILTER, 16),
  [
    `self.all(f, f.type != 'RequestRedirect') || self.all(f, f.type != 'URLRewrite')`,
    'May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both',
  ],
  ...['RequestHeaderModifier', 'ResponseHeaderModifier', 'RequestRedirect', 'URLRewrite'].map((type): Rule => [
    `size(self.filter(f, f.type == '${type}')) < 2`,
    `${type} filter cannot be repeated`,
  ]),
);

const PLAIN = `['Exact', 'PathPrefix']`;
const PATH_CHARACTERS = "^(?:[-A-Za-z0-9/._~!$&'()*+,;=:@]|[%][0-9a-fA-F]{2})+$";
const ofPlainPath = (rule: string, message: string): Rule => [`self.type == 'RegularExpression' || ${rule}`, message];
const forbidden = (call: string, words: string, parts: string): Rule[] =>
  parts
    .split(' ')
    .map((part) =>
      ofPlainPath(`!self.value.${call}('${part}')`, `must not ${words} '${part}' when type one of ${PLAIN}`),
    );

const ROOT = { type: 'PathPrefix', value: '/' };

const PATH = checked(
  object({
    type: withDefault(choice('Exact PathPrefix RegularExpression'), ROOT.type),
    value: withDefault(text(undefined, 1024), ROOT.value),
  }),
  ofPlainPath(
    `self.value.startsWith('/')`,
    `value must be an absolute path and start with '/' when type one of ${PLAIN}`,
  ),
  ...forbidden('contains', 'contain', '// /./ /../ %2f %2F #'),
  ...forbidden('endsWith', 'end with', '/.. /.'),
  ofPlainPath(
    matching('self.value', PATH_CHARACTERS),
    `must only contain valid characters (matching ${PATH_CHARACTERS}) for types ${PLAIN}`,
  ),
);

const comparisons = (maxLength: number): Schema =>
  list(object({ type: withDefault(choice('Exact RegularExpression'), 'Exact'), ...pair(maxLength) }), 16, 'name');

const MATCH = object({
  path: withDefault(PATH, ROOT),
  method: choice('GET HEAD POST PUT DELETE CONNECT OPTIONS TRACE PATCH'),
  headers: comparisons(4096),
  queryParams: comparisons(1024),
});

const DURATION: Schema = { ...STRING, pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$' };

const replacesPrefix = (owner: string, field: string): string =>
  `has(${owner}.filters) && ${owner}.filters.exists(f, has(f.${field}) && has(f.${field}.path) && has(f.${field}.path.replacePrefixMatch))`;
const inBackends = (field: string): string =>
  `has(self.backendRefs) && self.backendRefs.exists(b, ${replacesPrefix('b', field)})`;
const needsOnePrefix = (condition: string, start: string): Rule => [
  `!(${condition}) || (size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix')`,
  `${start} filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified`,
];

const RULE = checked(
  object({
    name: SUBDOMAIN,
    matches: withDefault(list(MATCH, 64), [{ path: ROOT }]),
    filters: FILTERS,
    backendRefs: list(
      backend({ weight: integer({ minimum: 0, maximum: 1_000_000, default: 1 }), filters: FILTERS }),
      16,
    ),
    timeouts: checked(object({ request: DURATION, backendRequest: DURATION }), [
      `!has(self.request) || !has(self.backendRequest) || duration(self.request) == duration('0s') || duration(self.backendRequest) <= duration(self.request)`,
      'backendRequest timeout cannot be longer than request timeout',
    ]),
  }),
  [
    '!has(self.backendRefs) || size(self.backendRefs) == 0 || !has(self.filters) || !self.filters.exists(f, has(f.requestRedirect))',
    'RequestRedirect filter must not be used together with backendRefs',
  ],
  needsOnePrefix(replacesPrefix('self', 'requestRedirect'), 'When using RequestRedirect'),
  needsOnePrefix(replacesPrefix('self', 'urlRewrite'), 'When using URLRewrite'),
  needsOnePrefix(inBackends('requestRedirect'), 'Within backendRefs, when using RequestRedirect'),
  needsOnePrefix(inBackends('urlRewrite'), 'Within backendRefs, When using URLRewrite'),
);

const matchCounts = Array.from({ length: MAX_RULES }, (_, i) => `(size(self) > ${i} ? size(self[${i}].matches) : 0)`);

const PARENT = object({ ...referenceTo(GROUP, 'Gateway'), sectionName: SUBDOMAIN, port: PORT });
const same = (field: string): string =>
  `has(a.${field}) == has(b.${field}) && (!has(a.${field}) || a.${field} == b.${field})`;
const SAME_PARENT = `a.group == b.group && a.kind == b.kind && a.name == b.name && ${same('__namespace__')}`;
const TWICE = 'when parentRefs includes 2 or more references to the same parent';

export const HTTP_ROUTE = {
  'spec!': object({
    parentRefs: checked(
      list(PARENT, 32),
      [
        `self.all(a, self.all(b, !(${SAME_PARENT}) || has(a.sectionName) == has(b.sectionName)))`,
        `sectionName must be specified ${TWICE}`,
      ],
      [
        `self.all(a, self.exists_one(b, ${SAME_PARENT} && ${same('sectionName')}))`,
        `sectionName must be unique ${TWICE}`,
      ],
    ),
    hostnames: list(HOSTNAME, 16),
    rules: checked(withDefault(list(RULE, MAX_RULES), [{ matches: [{ path: ROOT }] }]), [
      `${matchCounts.join(' + ')} <= 128`,
      'While 16 rules and 64 matches per rule are allowed, the total number of matches across all rules in a route must be less than 128',
    ]),
  }),
  status: object({
    'parents!': list(
      object({ 'parentRef!': PARENT, 'controllerName!': CONTROLLER, 'conditions!': nonEmpty(CONDITIONS) }),
      32,
    ),
  }),
};
