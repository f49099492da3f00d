// Limits a Pod to the Secrets that its ServiceAccount lists. Models limitSecretReferences of plugin/pkg/admission/serviceaccount.
import type { Container, PodSpec, ServiceAccount } from '../../../api/types.gen.ts';

const ANNOTATION = 'kubernetes.io/enforce-mountable-secrets';
/** What Go's ParseBool reads as true. */
const TRUE = /^(1|t|T|TRUE|true|True)$/;

/** The place in a Pod that refers to a Secret, in the words of the error message. */
type Reference = readonly [place: string, secret: string];

/** Why the ServiceAccount forbids the new Pod, if it does. */
export function podSecretProblem(account: ServiceAccount, spec: PodSpec): string | undefined {
  if (!isEnforced(account)) return undefined;
  const { volumes = [], initContainers = [], containers = [], imagePullSecrets = [] } = spec;
  const problem = unlistedSecret(account, [
    ...volumes.flatMap(({ secret }): Reference[] => (secret ? [['volume with', secret.secretName ?? '']] : [])),
    ...initContainers.flatMap((container) => referencesOf('init container', container)),
    ...containers.flatMap((container) => referencesOf('container', container)),
  ]);
  const listed = account.imagePullSecrets?.map(({ name }) => name) ?? [];
  const index = imagePullSecrets.findIndex(({ name }) => !listed.includes(name));
  if (problem !== undefined || index < 0) return problem;
  const name = imagePullSecrets[index]?.name ?? '';
  return notAllowed(account, `imagePullSecrets[${index}].name="${name}"`, 'imagePullSecret');
}

/** Why the ServiceAccount forbids the Pod's ephemeral containers, if it does. */
export function ephemeralSecretProblem(account: ServiceAccount, spec: PodSpec): string | undefined {
  if (!isEnforced(account)) return undefined;
  const references = spec.ephemeralContainers?.flatMap((each) => referencesOf('ephemeral container', each));
  return unlistedSecret(account, references ?? []);
}

function isEnforced({ metadata }: ServiceAccount): boolean {
  return TRUE.test(metadata.annotations?.[ANNOTATION] ?? '');
}

function referencesOf(role: string, { name, env = [], envFrom = [] }: Container): Reference[] {
  const sources = [
    ...env.map((variable) => [`envVar ${variable.name}`, variable.valueFrom?.secretKeyRef] as const),
    ...envFrom.map(({ secretRef }) => ['envFrom', secretRef] as const),
  ];
  return sources.flatMap(([source, secret]): Reference[] =>
    secret ? [[`${role} ${name} with ${source} referencing`, secret.name ?? '']] : [],
  );
}

function unlistedSecret(account: ServiceAccount, references: readonly Reference[]): string | undefined {
  const listed = account.secrets?.map(({ name = '' }) => name) ?? [];
  const found = references.find(([, secret]) => !listed.includes(secret));
  return found && notAllowed(account, `${found[0]} secret.secretName="${found[1]}"`, 'secret');
}

function notAllowed({ metadata }: ServiceAccount, reference: string, what: string): string {
  return `${reference} is not allowed because service account ${metadata.name} does not reference that ${what}`;
}
