import { GATEWAY, GATEWAY_CLASS, REFERENCE_GRANT } from './gateway-schema.ts';
import { HTTP_ROUTE } from './route-schema.ts';
import { GROUP, object, STRING, type Schema } from './schema-parts.ts';

interface Kind {
  readonly kind: string;
  readonly plural: string;
  readonly short?: string;
  readonly fields: Readonly<Record<string, Schema>>;
  readonly columns: readonly object[];
}

const column = (name: string, jsonPath: string) => ({ name, type: 'string', jsonPath });
const condition = (type: string) => column(type, `.status.conditions[?(@.type=="${type}")].status`);
const AGE = { ...column('Age', '.metadata.creationTimestamp'), type: 'date' };
const DESCRIPTION = { ...column('Description', '.spec.description'), priority: 1 };

const KINDS: readonly Kind[] = [
  {
    kind: 'GatewayClass',
    plural: 'gatewayclasses',
    short: 'gc',
    fields: GATEWAY_CLASS,
    columns: [column('Controller', '.spec.controllerName'), condition('Accepted'), AGE, DESCRIPTION],
  },
  {
    kind: 'Gateway',
    plural: 'gateways',
    short: 'gtw',
    fields: GATEWAY,
    columns: [
      column('Class', '.spec.gatewayClassName'),
      column('Address', '.status.addresses[*].value'),
      condition('Programmed'),
      AGE,
    ],
  },
  {
    kind: 'HTTPRoute',
    plural: 'httproutes',
    fields: HTTP_ROUTE,
    columns: [column('Hostnames', '.spec.hostnames'), AGE],
  },
  { kind: 'ReferenceGrant', plural: 'referencegrants', short: 'refgrant', fields: REFERENCE_GRANT, columns: [AGE] },
];

/** Every laptop has this text, so it is cheap to make: the long parts are JSON, and the second version has aliases. */
function definitionYaml({ kind, plural, short, fields, columns }: Kind): string {
  const schema = object({ apiVersion: STRING, kind: STRING, metadata: { type: 'object' }, ...fields });
  const subresources = 'status' in fields ? '{ status: {} }' : '{}';
  const isGrant = kind === 'ReferenceGrant';
  return `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ${plural}.${GROUP}
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/3328
    ${GROUP}/bundle-version: v1.4.1
    ${GROUP}/channel: standard
spec:
  group: ${GROUP}
  scope: ${kind === 'GatewayClass' ? 'Cluster' : 'Namespaced'}
  names:
    kind: ${kind}
    plural: ${plural}
${short === undefined ? '' : `    shortNames: [${short}]\n`}    categories: [gateway-api]
  versions:
  - name: v1
    served: true
    storage: ${!isGrant}
    subresources: ${subresources}
    additionalPrinterColumns: &columns
${columns.map((one) => `    - ${JSON.stringify(one)}\n`).join('')}    schema: &schema
      openAPIV3Schema: ${JSON.stringify(schema)}
  - name: v1beta1
    served: true
    storage: ${isGrant}
    subresources: ${subresources}
    additionalPrinterColumns: *columns
    schema: *schema
`;
}

export const definitionsYaml = KINDS.map(definitionYaml).join('');
