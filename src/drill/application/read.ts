import type { PersistentVolumeSpec } from '../../api/types.gen.ts';
import { labelsOf, record, str, withValue } from '../../cli/kubectl/object.ts';
import { sortBy } from '../../lib/order.ts';
import { listed } from '../../observe/selectors/words.ts';
import type { DrillInput } from '../result.ts';
import { findSecrets } from '../secrets/find.ts';
import { SecretReplacements } from '../secrets/replacements.ts';
import { DrillInputError, type Application, type DrillWorkload, type InputDocument } from './application.ts';
import { kedaAutoscaler } from './autoscalers.ts';
import { readDocuments } from './documents.ts';
import { fail, readDrillFile, type DescribedImage } from './drill-file.ts';
import { MachineNames } from './machine-names.ts';
import { withMachineSize } from './machine-size.ts';
import { InputNotes } from './notes.ts';
import { validateObjects, ROUTING_KINDS, type ValidatedObject } from './objects.ts';
import { isMissing, placeholdersFor, type Dependency } from './placeholders.ts';
import { describes } from './programs.ts';
import { PORTLESS_IMAGE } from './stand-ins.ts';
import { DISK_CLASS, adaptClaim, isOnMachine, isSharedClaim, storageClassOf, withStaticClasses } from './storage.ts';
import { adaptWorkload, templatePath, writtenContainers, type AdaptedObject, type AdaptContext } from './workloads.ts';

const MAX_OBJECTS = 1000;
const MAX_PODS = 300;

/** Others need these kinds. Workloads come last. */
const FIRST = ['Namespace', 'StorageClass', 'PersistentVolume', 'ClusterRole', 'Role', 'ServiceAccount'];

/** Throws DrillInputError. */
export async function readApplication(input: DrillInput): Promise<Application> {
  const notes = new InputNotes(input);
  let documents: InputDocument[] = [];
  const secrets = () =>
    findSecrets(
      input,
      documents.map(({ object }) => object),
    );
  try {
    documents = await readDocuments(input, notes);
    return withReplacedSecrets({ ...applicationOf(input, documents, notes), secrets: secrets() });
  } catch (error) {
    if (!(error instanceof DrillInputError)) throw error;
    // Parsers and templates quote the text that they reject.
    throw new DrillInputError(new SecretReplacements(secrets()).inText(error.message), { location: error.location });
  }
}

function withReplacedSecrets(application: Application): Application {
  const replacements = new SecretReplacements(application.secrets);
  const inTexts = <T extends { readonly text: string }>(items: readonly T[]): T[] =>
    items.map((item) => ({ ...item, text: replacements.inText(item.text) }));
  return {
    ...application,
    applied: application.applied.map((object) => replacements.inObject(object)),
    standIns: application.standIns.map((image) => replacements.inStrings(image)),
    // Routes reach the cluster from here, and no patch edits them.
    objects: application.objects.map((source) =>
      ROUTING_KINDS.includes(source.kind) ? { ...source, object: replacements.inObject(source.object) } : source,
    ),
    assumptions: inTexts(application.assumptions),
    warnings: inTexts(application.warnings),
  };
}

function applicationOf(
  input: DrillInput,
  documents: readonly InputDocument[],
  notes: InputNotes,
): Omit<Application, 'secrets'> {
  const { assumptions } = notes;
  const drillFile = readDrillFile(
    documents.filter(({ origin }) => origin === 'drill-file'),
    input.files,
  );
  const { settings, images: described } = drillFile;
  const objects = validateObjects(
    documents.filter(({ origin }) => origin !== 'drill-file'),
    notes,
  );
  if (objects.length > MAX_OBJECTS)
    throw new DrillInputError(
      `The manifests contain ${objects.length} objects, but a drill supports at most ${MAX_OBJECTS}.`,
    );

  const context = { objects, described, notes, machines: new MachineNames(settings, assumptions) };
  const adapted = objects.flatMap((object) => adaptObject(object, context) ?? []);
  const workloads = adapted.flatMap(({ workload }) => workload ?? []);
  if (workloads.length === 0) {
    const skipped = assumptions.list().flatMap(({ kind, text }) => (kind === 'skipped' ? text : []));
    throw notes.errorWithUnjudged(
      [
        'There is nothing to test: the manifests contain no long-running Deployment, StatefulSet, DaemonSet or Pod.',
        ...skipped,
      ].join(' '),
    );
  }
  const demands = adapted.flatMap(({ demand }) => demand ?? []);
  const pods = demands.reduce((sum, { pods }) => sum + pods, 0);
  if (pods > MAX_PODS)
    throw new DrillInputError(`The manifests ask for ${pods} Pods, but a drill supports at most ${MAX_PODS}.`);
  checkDescribed(described, objects);

  const needs = [
    ...objects.map(({ namespace }): Dependency => ({ kind: 'Namespace', namespace: '', name: namespace })),
    ...adapted.flatMap(({ needs = [] }) => needs),
  ];
  const placeholders = placeholdersFor(
    needs.filter((need) => isMissing(objects, need)),
    assumptions,
  );
  const all = [
    ...placeholders,
    ...sortBy(adapted, ({ demand }) => Number(demand !== undefined)).map(({ value }) => value),
  ];
  return {
    name: applicationName(workloads),
    version: notes.release.version,
    files: input.files,
    folder: input.folder,
    ...(notes.chartPath !== undefined && { chartPath: notes.chartPath }),
    objects: objects.map(({ value: _, ...source }) => source),
    applied: sortBy(withStaticClasses(all), (value) => applyOrder(str(value, 'kind'))),
    standIns: [PORTLESS_IMAGE, ...adapted.flatMap(({ images = [] }) => images)],
    workloads,
    settings: withMachineSize(drillFile, demands, assumptions),
    assumptions: assumptions.list(),
    warnings: notes.warnings,
    unjudged: notes.unjudged,
  };
}

function applyOrder(kind: string): number {
  const index = FIRST.indexOf(kind);
  return index < 0 ? FIRST.length : index;
}

/** Undefined: the object is not applied. */
function adaptObject(object: ValidatedObject, context: AdaptContext): AdaptedObject | undefined {
  const { kind, name, value } = object;
  const { objects, machines, notes } = context;
  const { assumptions } = notes;
  if (ROUTING_KINDS.includes(kind)) return undefined;
  switch (kind) {
    case 'ScaledObject': {
      const autoscaler = kedaAutoscaler(object, notes);
      return autoscaler && { value: autoscaler };
    }
    case 'StorageClass':
      assumptions.add('placeholder', 'These StorageClasses are replaced with placeholders', name);
      return name === 'standard' ? undefined : { value: { ...DISK_CLASS, kind, metadata: { name } } };
    case 'PersistentVolume': {
      if (!isOnMachine(value)) {
        assumptions.add('skipped', 'Skipped PersistentVolumes backed by external storage', name);
        return undefined;
      }
      const { local: _, nodeAffinity: { required } = {}, ...spec } = record(value, 'spec') as PersistentVolumeSpec;
      const hostPath = { path: `/mnt/${name}`, type: 'DirectoryOrCreate' };
      assumptions.add(
        'placeholder',
        'Local and hostPath volumes start empty, and the drill does not check their data',
        name,
      );
      return {
        value: withValue(value, ['spec'], {
          ...spec,
          hostPath,
          ...(required && { nodeAffinity: { required: machines.selector(required) } }),
        }),
      };
    }
    case 'PersistentVolumeClaim':
      if (isSharedClaim(value)) return undefined;
      return {
        value: adaptClaim(value, name, objects, assumptions),
        needs: [{ kind: 'StorageClass', namespace: '', name: storageClassOf(value) }],
      };
    default: {
      const path = templatePath(object);
      return path === undefined ? { value } : adaptWorkload(object, path, context);
    }
  }
}

/** An entry with a misspelt name would change nothing. */
function checkDescribed(described: readonly DescribedImage[], objects: readonly ValidatedObject[]): void {
  const used = objects.flatMap((owner) =>
    writtenContainers(owner, templatePath(owner) ?? []).map((container) => ({ owner, container })),
  );
  const unused = described.find(
    (entry) => !used.some(({ owner, container }) => describes(entry, owner.name, container)),
  );
  if (unused === undefined) return;
  const { place, workload, image } = unused;
  const images = listed([...new Set(used.map(({ owner, container }) => `${container.image} in ${owner.name}`))], 10);
  fail(
    place,
    `no container${workload === undefined ? '' : ` in ${workload}`} uses the image ${image}. The manifests use ${images}`,
  );
}

/** The first name that all workloads share. */
function applicationName(workloads: readonly DrillWorkload[]): string {
  const [first = [], ...others] = workloads.map(({ name, namespace, object, file }) => [
    name,
    ...['part-of', 'name', 'instance'].map((label) => labelsOf(object)[`app.kubernetes.io/${label}`]),
    namespace,
    /^([\w.-]+)\.(?:ya?ml|json)$/.exec(file.split('/').at(-1) ?? '')?.[1],
  ]);
  const meaningless = ['', 'default', 'release-name', 'kustomization', 'stdin'];
  const shared = first.find(
    (name = '', i) => !meaningless.includes(name) && others.every((names) => names[i] === name),
  );
  return (
    shared ??
    listed(
      workloads.map(({ name }) => name),
      3,
    )
  );
}
