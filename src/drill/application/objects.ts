// Chooses the objects of a drill, and makes them fit for a new cluster.
import type { KubernetesRelease } from '../../api/releases.ts';
import { servesKind } from '../../api/availability.ts';
import { GATEWAY_GROUP } from '../../api/gateway-api/types.ts';
import { apiVersionOf, kindOf, KINDS, parseApiVersion } from '../../api/scheme.ts';
import { annotationsOf, at, list, nameOf, namespaceOf, record, str, withValue } from '../../cli/kubectl/object.ts';
import { must } from '../../lib/assert.ts';
import { deepEqual, type JsonObject } from '../../lib/json.ts';
import { listed } from '../../observe/selectors/words.ts';
import { DrillInputError, type InputDocument, type SourceObject } from './application.ts';
import { isArgoRollout, resolveRollouts, rolloutAsDeployment } from './argo-rollouts.ts';
import { objectText } from './assumptions.ts';
import { mayRunPods } from './custom-kinds.ts';
import { decodeFields } from './fields.ts';
import { locate, locationText } from './locations.ts';
import type { InputNotes } from './notes.ts';

/** `value` has the types of its kind, so that the drill can read it without further checks. */
export interface ValidatedObject extends SourceObject {
  readonly value: JsonObject;
}

/** `entries/` applies them after their definitions. */
export const ROUTING_KINDS = ['Gateway', 'HTTPRoute', 'ReferenceGrant'];
const EXTENSIONS = [
  'APIService',
  'CustomResourceDefinition',
  'MutatingWebhookConfiguration',
  'ValidatingWebhookConfiguration',
];
const CLUSTER_MADE = ['ControllerRevision', 'Endpoints', 'EndpointSlice', 'Event', 'Lease', 'Node'];
/** `helm template` asks no cluster, so many charts choose these old versions. Their fields are those of the present ones. */
const RENAMED = ['policy/v1beta1', 'batch/v1beta1', 'autoscaling/v2beta2'];

const NEEDS_CONTROLLER =
  'It may run Pods through a controller that the drill does not have. Drill the manifests that it produces, or accept it in the drill file.';
const unknownKindText = ({ version }: KubernetesRelease): string =>
  `Kubernetes v${version} does not define this kind. Check its spelling, or accept it in the drill file.`;

const isExported = (object: JsonObject): boolean => str(object, 'metadata', 'uid') !== '';

interface Definition {
  readonly validated: ValidatedObject;
  readonly argument: number;
}

export function validateObjects(documents: readonly InputDocument[], notes: InputNotes): ValidatedObject[] {
  const names = new Set(documents.map(({ object }) => `${str(object, 'kind')}/${nameOf(object)}`));
  const release = releaseNamespace(documents);
  const byTitle = new Map<string, Definition[]>();
  for (const document of documents) {
    const validated = validateObject(document, release, names, notes);
    if (validated === undefined) continue;
    const title = objectText({ ...validated, kind: str(document.object, 'kind') });
    byTitle.set(title, [...(byTitle.get(title) ?? []), { validated, argument: document.argument }]);
  }
  return resolveRollouts(
    [...byTitle].map(([title, definitions]) => definitionInForce(title, definitions, notes)),
    notes,
  );
}

/** As in kubectl, the last one wins. But the files of a folder have no order that the user chose, so they must agree. */
function definitionInForce(title: string, definitions: readonly Definition[], notes: InputNotes): ValidatedObject {
  const last = must(definitions.at(-1), 'an object has a definition');
  const differs = ({ value }: ValidatedObject): boolean => !deepEqual(value, last.validated.value);
  const peers = definitions.filter(({ argument }) => argument === last.argument);
  // A chart's output is one stream, in which a hook may share its name with another object.
  const streamOf = ({ file, template }: ValidatedObject): string => (template === undefined ? file : '');
  const choices = [...new Map(peers.map(({ validated }) => [streamOf(validated), validated])).values()];
  if (choices.some(differs) && nameOf(last.validated.object) !== '') {
    const places = choices.map((choice) =>
      choice.kustomized ? choice.file : locationText(locate(notes.files, choice)),
    );
    throw new DrillInputError(
      `${title} is defined differently in ${listed(places, Infinity)}. Drill one environment by choosing only its files or folder.`,
      { location: locate(notes.files, last.validated) },
    );
  }
  for (const { validated } of definitions)
    if (differs(validated))
      notes.assumptions.add(
        'skipped',
        'A later document replaces an earlier one with the same name',
        `${title} in ${validated.file}`,
      );
  return last.validated;
}

/** Undefined: the drill leaves the object out. */
function validateObject(
  { file, object, origin, template, namespace: fallback = 'default' }: InputDocument,
  release: string,
  names: ReadonlySet<string>,
  notes: InputNotes,
): ValidatedObject | undefined {
  const manifest = isArgoRollout(object) ? rolloutAsDeployment(object) : object;
  const [kind, written] = [str(manifest, 'kind'), str(manifest, 'apiVersion')];
  const name = nameOf(object) || str(object, 'metadata', 'generateName').replace(/-$/, '');
  const { group } = parseApiVersion(written);
  // Groups without a dot are built in, so a wrong one is a mistake and no custom kind.
  const found =
    kindOf(manifest) ??
    KINDS.findLast(
      (candidate) =>
        candidate.kind.toLowerCase() === kind.toLowerCase() && (candidate.group === group || !group.includes('.')),
    );
  const known = found && servesKind(notes.release, found) ? found : undefined;
  const isNamespaced = known?.namespaced ?? true;
  const namespace = isNamespaced ? namespaceOf(object) || (origin === 'helm' ? release : fallback) : '';
  const source = {
    kind,
    namespace,
    name,
    object,
    file,
    kustomized: origin === 'kustomize',
    ...(template !== undefined && { template }),
  };
  const title = objectText(source).trim();
  const skipped = reasonToSkip(source, names);
  if (skipped !== undefined) {
    notes.assumptions.add('skipped', `Skipped ${skipped}`, title);
    return undefined;
  }
  const isSupported =
    group === GATEWAY_GROUP ? ROUTING_KINDS.includes(kind) : group === 'keda.sh' && kind === 'ScaledObject';
  if (known === undefined && !isSupported) {
    if (mayRunPods(group, kind))
      notes.addUnjudgedObject(source, group.includes('.') ? NEEDS_CONTROLLER : unknownKindText(notes.release));
    else
      notes.assumptions.add(
        'skipped',
        `Skipped kinds that Kubernetes v${notes.release.version} does not define`,
        title,
      );
    return undefined;
  }
  if (name === '') throw notes.error(source, 'metadata.name is missing', ['metadata']);
  if (known === undefined) return { ...source, value: withoutState(source, object) };

  const apiVersion = apiVersionOf(known);
  if (known.kind !== kind) throw notes.error(source, `the kind must be ${known.kind}`, ['kind']);
  if (written !== apiVersion) {
    if (origin !== 'helm' || !RENAMED.includes(written))
      throw notes.error(
        source,
        `Kubernetes v${notes.release.version} serves this kind as ${apiVersion}, not as ${written}`,
        ['apiVersion'],
      );
    notes.assumptions.add(
      'cluster',
      `Kubernetes v${notes.release.version} no longer serves ${written}, so the drill uses ${apiVersion}`,
      title,
    );
  }
  // Helm 3 only warns of unknown fields, and an export may come from a newer cluster.
  const isStrict = origin !== 'helm' && origin !== 'chart' && !isExported(object);
  const value = decodeFields(known.type, manifest, source, isStrict, notes);
  return { ...source, value: withoutState(source, { ...value, apiVersion, kind }) };
}

/** Charts often name the release's namespace in only some of their objects. */
function releaseNamespace(documents: readonly InputDocument[]): string {
  const named = documents.filter(({ origin }) => origin === 'helm').map(({ object }) => namespaceOf(object));
  const [only = 'default', ...others] = new Set(named.filter((name) => name !== '' && name !== 'kube-system'));
  return others.length === 0 ? only : 'default';
}

function reasonToSkip({ kind, namespace, name, object }: SourceObject, names: ReadonlySet<string>): string | undefined {
  if (annotationsOf(object)['helm.sh/hook']?.includes('install') === false)
    return 'Helm tests and hooks that do not run on install';
  if (EXTENSIONS.includes(kind)) return 'API extensions, because the drill does not run operators or webhooks';
  const parameters = record(object, 'spec', 'paramKind');
  if (kind === 'MutatingAdmissionPolicy' && 'kind' in parameters && kindOf(parameters) === undefined)
    return 'mutating policies whose parameters are custom resources';
  const isMade =
    list(object, 'metadata', 'ownerReferences').some(
      (owner) =>
        (/^(?:apps\/|batch\/)?v1$/.test(str(owner, 'apiVersion')) || isArgoRollout(owner)) &&
        names.has(`${str(owner, 'kind')}/${str(owner, 'name')}`),
    ) ||
    (isExported(object) && (CLUSTER_MADE.includes(kind) || name === 'kube-root-ca.crt')) ||
    (kind === 'Service' && namespace === 'default' && name === 'kubernetes');
  return isMade ? 'objects that the cluster creates automatically' : undefined;
}

const JOB_LABELS = ['controller-uid', 'batch.kubernetes.io/controller-uid'];

/** Fields that the server and the controllers of the first cluster have set. */
const ASSIGNED: Readonly<Record<string, readonly (readonly string[])[]>> = {
  Job: [['spec', 'selector'], ...JOB_LABELS.map((label) => ['spec', 'template', 'metadata', 'labels', label])],
  PersistentVolume: [['spec', 'claimRef']],
  PersistentVolumeClaim: [['metadata', 'annotations']],
  Pod: ['nodeName', 'priority', 'ephemeralContainers'].map((field) => ['spec', field]),
};

function withoutState(
  { kind, namespace, name, object }: SourceObject,
  { status: _, ...value }: JsonObject,
): JsonObject {
  const { labels, annotations } = record(value, 'metadata');
  const metadata = {
    name,
    ...(namespace !== '' && { namespace }),
    ...(labels ? { labels } : {}),
    ...(annotations ? { annotations } : {}),
  };
  const hasAddress = kind === 'Service' && str(value, 'spec', 'clusterIP') !== 'None';
  return [
    ['metadata', 'annotations', 'kubectl.kubernetes.io/last-applied-configuration'],
    ...(hasAddress ? ['clusterIP', 'clusterIPs', 'loadBalancerIP'].map((field) => ['spec', field]) : []),
    ...(isExported(object) ? (ASSIGNED[kind] ?? []) : []),
  ].reduce<JsonObject>((rest, path) => (at(rest, ...path) === undefined ? rest : withValue(rest, path, undefined)), {
    ...value,
    metadata,
  });
}
