import { SECOND, type Micros } from '../../../sim/env.ts';
import type { Input } from '../../../sim/session.ts';
import { applied, deployment, oneOf, timesOf, typed } from '../typing.ts';
import type { Part } from './part.ts';

const data = { type: 'object', additionalProperties: { type: 'string' } };
const DEFINITION = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.org' },
  spec: {
    group: 'example.org',
    scope: 'Namespaced',
    names: { plural: 'widgets', kind: 'Widget' },
    versions: ['v1', 'v2'].map((name) => ({
      name,
      served: true,
      storage: name === 'v1',
      schema: { openAPIV3Schema: { type: 'object', properties: { data } } },
    })),
  },
};

const SERVER = deployment(
  'hook',
  {
    containers: [
      {
        name: 'c',
        image: 'registry.k8s.io/e2e-test-images/agnhost:2.53',
        args: ['webhook', '--tls-cert-file=/tls/tls.crt', '--tls-private-key-file=/tls/tls.key'],
        volumeMounts: [{ name: 'tls', mountPath: '/tls' }],
      },
    ],
    volumes: [{ name: 'tls', secret: { secretName: 'hook' } }],
  },
  { replicas: 2 },
);

const SERVICE = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'hook' },
  spec: { selector: { app: 'hook' }, ports: [{ port: 443 }] },
};

const configuration = (phase: string, path: string, operations: readonly string[], failurePolicy: string): object => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: `${phase}WebhookConfiguration`,
  metadata: { name: 'hook' },
  webhooks: [
    {
      name: `${phase.toLowerCase()}.example.org`,
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      timeoutSeconds: 3,
      failurePolicy,
      rules: [{ operations, apiGroups: ['example.org'], apiVersions: ['v1'], resources: ['widgets'] }],
      clientConfig: { service: { namespace: 'default', name: 'hook', path } },
    },
  ],
});

/** The authority comes from the stored Secret, so a second attempt agrees with the first. */
const TRUST = [
  'openssl req -x509 -newkey ec -keyout hook.key -out hook.crt -subj /CN=hook -addext subjectAltName=DNS:hook.default.svc',
  'kubectl create secret tls hook --cert=hook.crt --key=hook.key',
  "CA=$(kubectl get secret hook -o jsonpath='{.data.tls\\.crt}')",
  `PATCH='[{"op": "add", "path": "/webhooks/0/clientConfig/caBundle", "value": "'$CA'"}]'`,
  'for phase in mutating validating; do kubectl patch ${phase}webhookconfiguration hook --type=json -p "$PATCH"; done',
].join('; ');

function install(at: Micros, session: number, failurePolicy: string): Input[] {
  const mutating = configuration('Mutating', '/mutating-custom-resource', ['CREATE', 'UPDATE'], failurePolicy);
  const validating = configuration('Validating', '/custom-resource', ['*'], failurePolicy);
  return [
    ...applied(at, session, 'hook', DEFINITION, SERVER, SERVICE, mutating, validating),
    ...typed(at + 5 * SECOND, session, TRUST),
  ];
}

/** The Widget owns a ConfigMap and a Deployment. They are created only if the Widget's uid is known. */
function create(name: string, part: string): string {
  const metadata = `{name: ${part}, ownerReferences: [{apiVersion: example.org/v1, kind: Widget, name: ${name}, uid: $OWNER, blockOwnerDeletion: true}]}`;
  const template = `{metadata: {labels: {app: ${part}}}, spec: {containers: [{name: c, image: 'registry.k8s.io/pause:3.10'}]}}`;
  const spec = `{selector: {matchLabels: {app: ${part}}}, template: ${template}}`;
  const parts = `{apiVersion: v1, kind: ConfigMap, metadata: ${metadata}}, {apiVersion: apps/v1, kind: Deployment, metadata: ${metadata}, spec: ${spec}}`;
  const widget = `{apiVersion: example.org/v2, kind: Widget, metadata: {name: ${name}}, data: {mutation-start: 'yes'}}`;
  return [
    `OWNER=$(echo "${widget}" | kubectl create -f - -o jsonpath={.metadata.uid})`,
    `echo "{apiVersion: v1, kind: List, items: [${parts}]}" | kubectl create -f -`,
  ].join(' && ');
}

/** Custom resources that own built-in objects, behind a mutating and a validating webhook. */
export const webhook: Part = {
  name: 'webhook',
  oneIn: 3,
  inputs({ random, session, boot, calm, tidy }) {
    const failurePolicy = oneOf(random, ['Fail', 'Fail', 'Ignore'], 'Fail');
    const commands = [...timesOf(random, boot + 30 * SECOND, calm, 8 * SECOND, 25 * SECOND)].flatMap((at, i) => {
      // A fault may have stopped the first installation.
      if (i % 10 === 5) return install(at, session, failurePolicy);
      const name = `widget-${random.below(2)}`;
      const value = oneOf(random, [`${i}`, `${i}`, 'webhook-disallow'], '');
      const choices = [
        create(name, `part-${i}`),
        create(name, `part-${i}`),
        `kubectl patch widget ${name} --type=merge -p '{"data": {"webhook-e2e-test": "${value}"}}'`,
        `kubectl delete widget ${name} --wait=false --cascade=${oneOf(random, ['background', 'foreground'], '')}`,
      ];
      return typed(at, session, oneOf(random, choices, ''));
    });
    return [
      ...install(boot + SECOND, session, failurePolicy),
      ...commands,
      ...tidy.flatMap((at) => install(at, session, failurePolicy)),
    ];
  },
};
