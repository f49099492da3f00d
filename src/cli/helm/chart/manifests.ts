// Splits rendered files into documents, separates the hooks and sorts both. Models pkg/release/v1/util.
import { hasFeature } from '../../../api/features.ts';
import type { KubernetesRelease } from '../../../api/releases.ts';
import { limitText } from '../../../lib/limits.ts';
import { sortBy } from '../../../lib/order.ts';
import { HelmError } from '../errors.ts';
import type { Hook, Manifest } from './chart.ts';
import type { Warn } from './failures.ts';
import { mapOf, STRING, structOf, unmarshal } from './unmarshal.ts';

export type RenderedFile = Pick<Manifest, 'source' | 'path' | 'text'>;

/** The templates ran, but what they produced isn't valid YAML. `--debug` prints the output anyway. */
export class InvalidManifestError extends HelmError {
  readonly files: readonly RenderedFile[];
  readonly output: string;

  constructor(message: string, files: readonly RenderedFile[]) {
    super(message);
    this.files = files;
    this.output = manifestText(files);
  }
}

export const INSTALL_ORDER: readonly string[] = `PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange
  PodSecurityPolicy PodDisruptionBudget ServiceAccount Secret SecretList ConfigMap StorageClass PersistentVolume
  PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleList ClusterRoleBinding ClusterRoleBindingList
  Role RoleList RoleBinding RoleBindingList Service DaemonSet Pod ReplicationController ReplicaSet Deployment
  HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService MutatingWebhookConfiguration
  ValidatingWebhookConfiguration`.split(/\s+/);

export const MAX_DOCUMENTS = 10_000;
const HOOK_EVENT = /^(?:test|(?:pre|post)-(?:install|upgrade|rollback|delete))$/;

interface Head {
  readonly kind?: string;
  readonly metadata?: { readonly name?: string; readonly annotations?: Readonly<Record<string, string>> };
}

const HEAD = structOf('util.SimpleHead', {
  apiVersion: STRING,
  kind: STRING,
  metadata: structOf(
    'struct { Name string "json:\\"name\\""; Annotations map[string]string "json:\\"annotations\\"" }',
    { name: STRING, annotations: mapOf(STRING) },
  ),
});

export function manifestText(manifests: readonly Pick<Manifest, 'source' | 'text'>[]): string {
  return manifests.map(({ source, text }) => `---\n# Source: ${source}\n${text}\n`).join('');
}

/** Unlike YAML, Helm also splits at `---apiVersion: v1`, which templates produce when they trim too much. */
function splitManifests(text: string, client: KubernetesRelease): string[] {
  const documents = text.trimStart().split(/(?:^|\n)---\s*/);
  const untrimmed = hasFeature(client, 'HelmKeepsTrailingSpace') ? documents.length - 1 : -1;
  return documents
    .map((document, index) => (index === untrimmed ? document : document.trim()))
    .filter((document) => document !== '');
}

export function sortManifests(
  rendered: readonly RenderedFile[],
  client: KubernetesRelease,
  warn: Warn,
): { manifests: Manifest[]; hooks: Hook[] } {
  const files = sortBy(rendered, ({ source }) => source).filter(({ text }) => text.trim() !== '');
  const manifests: Manifest[] = [];
  const hooks: Hook[] = [];
  for (const document of documentsOf(files, client)) {
    const { kind = '', metadata: { name = '', annotations = {} } = {} } = headOf(document, files);
    const list = (key: string): string[] => annotations[key]?.split(',').map((word) => word.trim().toLowerCase()) ?? [];
    const events = list('helm.sh/hook').map((event) => (event === 'test-success' ? 'test' : event));
    if (events.length === 0) manifests.push({ ...document, kind, name });
    else if (events.every((event) => HOOK_EVENT.test(event))) {
      const weight = Number(/^[-+]?\d+$/.exec(annotations['helm.sh/hook-weight'] ?? '')?.[0] ?? 0);
      hooks.push({ ...document, kind, name, events, weight, deletePolicies: list('helm.sh/hook-delete-policy') });
    } else warn(`warning: skipping unknown hooks in ${document.source}: ${events.join(',')}`);
  }
  return { manifests: sortByKind(manifests), hooks: sortByKind(hooks) };
}

function documentsOf(files: readonly RenderedFile[], client: KubernetesRelease): RenderedFile[] {
  let count = 0;
  return files.flatMap((file) => {
    const texts = splitManifests(file.text, client);
    count += texts.length;
    if (count > MAX_DOCUMENTS) throw new HelmError(`${file.source}: ${limitText(`${MAX_DOCUMENTS} manifests`)}`);
    return texts.map((text) => ({ ...file, text }));
  });
}

function headOf({ source, text }: RenderedFile, files: readonly RenderedFile[]): Head {
  try {
    return unmarshal(text, HEAD) as Head;
  } catch (error) {
    if (!(error instanceof HelmError)) throw error;
    throw new InvalidManifestError(`YAML parse error on ${source}: ${error.message}`, files);
  }
}

function sortByKind<T extends Manifest>(manifests: readonly T[]): T[] {
  const rank = ({ kind }: T): number =>
    INSTALL_ORDER.includes(kind) ? INSTALL_ORDER.indexOf(kind) : INSTALL_ORDER.length;
  return sortBy(manifests, rank, ({ kind }) => kind);
}
