// The fields of GatewayClass, Gateway and ReferenceGrant.
import {
  API_GROUP,
  checked,
  choice,
  CONDITIONS,
  CONTROLLER,
  DOMAIN,
  DOMAIN_PATH,
  GROUP,
  HOST_PATTERN,
  HOSTNAME,
  integer,
  KIND,
  list,
  LOCAL_REFERENCE,
  matching,
  NAME,
  NAMESPACE,
  nonEmpty,
  object,
  pendingStatus,
  PORT,
  referenceTo,
  STRING,
  SUBDOMAIN,
  text,
  withDefault,
  type Rule,
  type Schema,
} from './schema-parts.ts';

export const GATEWAY_CLASS = {
  'spec!': object({
    'controllerName!': checked(CONTROLLER, ['self == oldSelf', 'Value is immutable']),
    description: text(undefined, 64),
    parametersRef: object({ ...LOCAL_REFERENCE, namespace: NAMESPACE }),
  }),
  status: pendingStatus(['Accepted'], { supportedFeatures: list(object({ 'name!': STRING }), 64, 'name') }),
};

export const REFERENCE_GRANT = {
  spec: object({
    'from!': nonEmpty(list(object({ 'group!': API_GROUP, 'kind!': KIND, 'namespace!': NAMESPACE }), 16)),
    'to!': nonEmpty(list(object({ 'group!': API_GROUP, 'kind!': KIND, name: NAME }), 16)),
  }),
};

const map = (additionalProperties: Schema, maxProperties: number): Schema => ({
  type: 'object',
  maxProperties,
  additionalProperties,
});

const ANNOTATION = text(0, 4096);

const keyRules = (word: string): Rule[] => [
  [
    `self.all(key, ${matching('key', `^(${DOMAIN}/)?([A-Za-z0-9][-A-Za-z0-9_.]{0,61})?[A-Za-z0-9]$`)})`,
    `${word} keys must be in the form of an optional DNS subdomain prefix followed by a required name segment of up to 63 characters.`,
  ],
  [
    `self.all(key, size(key.split('/')[0]) < 253)`,
    `If specified, the ${word.toLowerCase()} key's prefix must be a DNS subdomain not longer than 253 characters in total.`,
  ],
];

function address(value: Readonly<Record<string, Schema>>, must: string): Schema {
  const type = withDefault(text(1, 253, `^Hostname|IPAddress|NamedAddress|${DOMAIN_PATH}$`), 'IPAddress');
  const isIp = { enum: ['IPAddress'] };
  const oneOf: Schema[] = [
    { properties: { type: isIp, value: { anyOf: [{ format: 'ipv4' }, { format: 'ipv6' }] } } },
    { properties: { type: { not: isIp } } },
  ];
  return checked({ ...object({ type, ...value }), oneOf }, [
    `self.type != 'Hostname' || !has(self.value) || ${matching('self.value', HOST_PATTERN)}`,
    `Hostname value must ${must} valid characters (matching ${HOST_PATTERN})`,
  ]);
}

const uniqueAddresses = (type: string): Rule => [
  `self.all(a, a.type != '${type}' || !has(a.value) || self.exists_one(b, b.type == a.type && has(b.value) && b.value == a.value))`,
  `${type} values must be unique`,
];

const ROUTE_KINDS = list(object({ group: withDefault(API_GROUP, GROUP), 'kind!': KIND }), 8);

const SELECTOR: Schema = {
  ...object({
    matchLabels: { type: 'object', additionalProperties: STRING },
    matchExpressions: list(object({ 'key!': STRING, 'operator!': STRING, values: list(STRING) })),
  }),
  'x-kubernetes-map-type': 'atomic',
};

const NAMESPACES = object({ from: withDefault(choice('All Selector Same'), 'Same'), selector: SELECTOR });

const LISTENER = object({
  'name!': SUBDOMAIN,
  hostname: HOSTNAME,
  'port!': PORT,
  'protocol!': text(1, 255, `^[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?$|${DOMAIN}\\/[A-Za-z0-9]+$`),
  tls: checked(
    object({
      mode: withDefault(choice('Terminate Passthrough'), 'Terminate'),
      certificateRefs: list(object(referenceTo('', 'Secret')), 64),
      options: map(ANNOTATION, 16),
    }),
    [
      `self.mode != 'Terminate' || (has(self.certificateRefs) && size(self.certificateRefs) > 0) || (has(self.options) && size(self.options) > 0)`,
      'certificateRefs or options must be specified when mode is Terminate',
    ],
  ),
  allowedRoutes: withDefault(object({ namespaces: withDefault(NAMESPACES, { from: 'Same' }), kinds: ROUTE_KINDS }), {
    namespaces: { from: 'Same' },
  }),
});

const LISTENERS = checked(
  nonEmpty(list(LISTENER, 64, 'name')),
  [
    `!self.exists(l, has(l.tls) && l.protocol in ['HTTP', 'TCP', 'UDP'])`,
    `tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']`,
  ],
  [
    `!self.exists(l, l.protocol == 'HTTPS' && has(l.tls) && l.tls.mode != 'Terminate')`,
    'tls mode must be Terminate for protocol HTTPS',
  ],
  [
    `!self.exists(l, has(l.hostname) && l.protocol in ['TCP', 'UDP'])`,
    `hostname must not be specified for protocols ['TCP', 'UDP']`,
  ],
  ['self.all(a, self.exists_one(b, a.name == b.name))', 'Listener name must be unique within the Gateway'],
  [
    `self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol && has(a.hostname) == has(b.hostname) && (!has(a.hostname) || a.hostname == b.hostname)))`,
    'Combination of port, protocol and hostname must be unique for each listener',
  ],
);

export const GATEWAY = {
  'spec!': object({
    'gatewayClassName!': NAME,
    'listeners!': LISTENERS,
    addresses: checked(
      list(address({ value: text(undefined, 253) }, 'be empty or contain only'), 16),
      uniqueAddresses('IPAddress'),
      uniqueAddresses('Hostname'),
    ),
    infrastructure: object({
      labels: checked(map(text(0, 63, '^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$'), 8), ...keyRules('Label')),
      annotations: checked(map(ANNOTATION, 8), ...keyRules('Annotation')),
      parametersRef: object(LOCAL_REFERENCE),
    }),
  }),
  status: pendingStatus(['Accepted', 'Programmed'], {
    addresses: list(address({ 'value!': NAME }, 'only contain'), 16),
    listeners: list(
      object({
        'name!': SUBDOMAIN,
        'supportedKinds!': ROUTE_KINDS,
        'attachedRoutes!': integer(),
        'conditions!': CONDITIONS,
      }),
      64,
      'name',
    ),
  }),
};
