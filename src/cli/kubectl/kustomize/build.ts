import type { KubernetesRelease } from '../../../api/releases.ts';
import { loadRegexps } from '../../../lib/late-regexp.ts';
import { isObject } from '../../../lib/json.ts';
import { compareStrings } from '../../../lib/order.ts';
import { emitYaml, parseNewerYaml } from '../../../lib/yaml/index.ts';
import { hashed } from '../append-hash.ts';
import { CliError } from '../errors.ts';
import { parseManifest, flatten } from '../manifest.ts';
import { list, nameOf, namespaceOf, record, splitApiVersion, str, strings, withValue } from '../object.ts';
import type { Obj } from '../server.ts';
import { fieldSpecsOf, kindSelectorOf, type FieldSpec } from './field-spec.ts';
import { generate } from './generators.ts';
import { KUSTOMIZATIONS, parsed, parseKustomization } from './kustomization.ts';
import { NAMESPACE_FIELDS } from './namespace.ts';
import { patchResources } from './patches.ts';
import { isSimulatedPlugin, runPlugin } from './plugins.ts';
import { REFERENCE_FIELDS, type ReferenceFields } from './reference-fields.ts';
import { updateReferences } from './references.ts';
import { replaceValues } from './replacements.ts';
import { append, idOf, kindOf, rememberId, resourceOf, withCurrentId, within, type Resource } from './resource.ts';
import { Sources, type KustomizeIo } from './sources.ts';
import { setCountsAndImages, transform } from './transformers.ts';

/** Marks an object that only serves the build. */
const LOCAL_CONFIG = 'config.kubernetes.io/local-config';

/** The resources of a kustomization, and the fields that its `configurations` add to the built-in ones. */
interface Built {
  readonly resources: Resource[];
  readonly namespaceFields: FieldSpec[];
  readonly references: ReferenceFields[];
}

const nothingBuilt = (): Built => ({ resources: [], namespaceFields: [], references: [] });

/** Returns the objects of a kustomization in output order. Models api/krusty. */
export async function buildKustomization(io: KustomizeIo, directory: string, restricted = true): Promise<Obj[]> {
  await loadRegexps(io);
  const sources = new Sources(io);
  const { resources, references } = await sources.whenDownloaded(() => {
    const root = sources.locate(io.files.workingDirectory, directory);
    if (sources.list(root) === undefined)
      throw sources.read(root) === undefined
        ? notDirectory(directory, root)
        : new CliError(`must build at directory: '${directory}': file is not directory`);
    const built = nothingBuilt();
    new Builder(sources, restricted, io).build(root, built);
    return built;
  });
  for (const resource of resources.filter(({ needsHash }) => needsHash)) {
    rememberId(resource);
    resource.object = hashed(resource.object, true);
  }
  updateReferences(resources, [...REFERENCE_FIELDS, ...references]);
  return resources
    .filter(({ object }) => ['', 'false'].includes(str(object, 'metadata', 'annotations', LOCAL_CONFIG)))
    .map(({ object }) => withTextAnnotations(object))
    .sort(inOrder);
}

/** kustomize removes its own annotations at the end and writes the others as texts. */
function withTextAnnotations(object: Obj): Obj {
  const annotations = Object.entries(record(object, 'metadata', 'annotations'));
  if (annotations.length === 0) return object;
  const texts = Object.fromEntries(annotations.map(([key, value]) => [key, String(value)]));
  return withValue(object, ['metadata', 'annotations'], texts);
}

function notDirectory(given: string, full: string): CliError {
  return new CliError(
    `must build at directory: not a valid directory: evalsymlink failure on '${given}' : lstat ${full}: no such file or directory`,
  );
}

/** Kinds that other kinds need come first. Models resmap's legacy order. */
const FIRST = [
  ...['Namespace', 'ResourceQuota', 'StorageClass', 'CustomResourceDefinition', 'ServiceAccount'],
  ...['PodSecurityPolicy', 'Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding', 'ConfigMap', 'Secret'],
  ...['Endpoints', 'Service', 'LimitRange', 'PriorityClass', 'PersistentVolume', 'PersistentVolumeClaim'],
  ...['Deployment', 'StatefulSet', 'CronJob', 'PodDisruptionBudget'],
];
const LAST = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];

function rank(kind: string): number {
  const [first, last] = [FIRST.indexOf(kind), LAST.indexOf(kind)];
  return first >= 0 ? first : last >= 0 ? FIRST.length + 1 + last : FIRST.length;
}

function inOrder(a: Obj, b: Obj): number {
  // `~` sorts the core group and objects without a namespace last.
  const key = (object: Obj): string => {
    const { group, version } = splitApiVersion(str(object, 'apiVersion'));
    return `${group || '~G'}_${version}_${kindOf(object)} ${namespaceOf(object) || '~X'}|${nameOf(object)}`;
  };
  return rank(kindOf(a)) - rank(kindOf(b)) || compareStrings(key(a), key(b));
}

/** Deprecated fields and their replacements. */
const DEPRECATED: readonly (readonly [string, string])[] = [
  ['bases', 'resources'],
  ['commonLabels', 'labels'],
  ['imageTags', 'images'],
  ['patchesJson6902', 'patches'],
  ['patchesStrategicMerge', 'patches'],
  ['vars', 'replacements'],
];

const NOT_SIMULATED = [
  ...['openapi', 'vars', 'sortOptions', 'crds', 'helmGlobals', 'helmCharts', 'helmChartInflationGenerator'],
  ...['validators', 'buildMetadata'],
];

class Builder {
  /** The directories whose builds have not ended. */
  private readonly open: string[] = [];
  private readonly sources: Sources;
  private readonly restricted: boolean;
  private readonly skipGenerator: KustomizeIo['skipGenerator'];
  private readonly release: KubernetesRelease;

  constructor(sources: Sources, restricted: boolean, { skipGenerator, release }: KustomizeIo) {
    this.release = release;
    this.sources = sources;
    this.restricted = restricted;
    this.skipGenerator = skipGenerator;
  }

  /** Adds the resources of a directory's kustomization. A component also changes the earlier ones. */
  build(directory: string, built: Built): void {
    if (this.open.includes(directory))
      throw new CliError(`cycle detected: candidate root '${directory}' contains visited root '${directory}'`);
    this.open.push(directory);
    const { resources } = built;
    const kustomization = this.load(directory);
    for (const path of [...strings(kustomization, 'resources'), ...strings(kustomization, 'bases')])
      this.accumulate(directory, path, built);
    const read = (path: string): string => this.file(directory, path);
    for (const path of strings(kustomization, 'configurations')) this.configure(path, read(path), built);
    const options = record(kustomization, 'generatorOptions');
    for (const each of list(kustomization, 'configMapGenerator')) generate(resources, 'ConfigMap', each, options, read);
    for (const each of list(kustomization, 'secretGenerator')) generate(resources, 'Secret', each, options, read);
    for (const each of this.plugins(directory, strings(kustomization, 'generators'))) {
      if (this.skipGenerator && !isSimulatedPlugin(each)) this.skipGenerator(directory, each);
      else runPlugin(resources, each, read, this.release);
    }
    for (const path of strings(kustomization, 'components')) this.build(this.sources.locate(directory, path), built);
    for (const each of strings(kustomization, 'patchesStrategicMerge'))
      patchResources(resources, each.includes('\n') ? each : read(each));
    this.patch(directory, list(kustomization, 'patches'), resources);
    transform(resources, kustomization, [...NAMESPACE_FIELDS, ...built.namespaceFields]);
    this.patch(directory, list(kustomization, 'patchesJson6902'), resources);
    setCountsAndImages(resources, kustomization);
    replaceValues(resources, list(kustomization, 'replacements'), read, this.release);
    for (const each of this.plugins(directory, strings(kustomization, 'transformers')))
      runPlugin(resources, each, read, this.release);
    this.open.pop();
  }

  private configure(path: string, text: string, built: Built): void {
    const configuration = record(parsed(text));
    built.namespaceFields.push(...fieldSpecsOf(configuration, 'namespace'));
    for (const each of list(configuration, 'nameReference'))
      built.references.push({ target: kindSelectorOf(each), fields: fieldSpecsOf(each, 'fieldSpecs') });
    for (const field of Object.keys(configuration))
      if (field !== 'namespace' && field !== 'nameReference') this.warnIgnored(field, path);
  }

  private warnIgnored(field: string, file: string): void {
    this.sources.warn(`# Warning: Kubarium does not simulate '${field}' and ignores it in ${file}.\n`);
  }

  /** The configurations of plugins. An entry is a file, a directory or the configuration itself. */
  private plugins(directory: string, entries: readonly string[]): Obj[] {
    return entries.flatMap((entry) => {
      if (entry.includes('\n')) return parseManifest(directory, entry).map(({ value }) => record(value));
      const built = nothingBuilt();
      this.accumulate(directory, entry, built);
      return built.resources.map(({ object }) => object);
    });
  }

  private patch(directory: string, patches: readonly Obj[], resources: Resource[]): void {
    for (const each of patches) {
      const path = str(each, 'path');
      const text =
        path === ''
          ? str(each, 'patch')
          : within(
              `trouble configuring builtin PatchTransformer with config: \`\n${emitYaml(each)}\`: failed to get the patch file from path(${path})`,
              () => this.file(directory, path),
            );
      const target = each['target'];
      patchResources(resources, text, isObject(target) ? (target as Obj) : undefined, record(each, 'options'));
    }
  }

  private load(directory: string): Obj {
    const entries = this.sources.list(directory) ?? [];
    const name = KUSTOMIZATIONS.find((each) => entries.includes(each));
    if (name === undefined)
      throw new CliError(
        `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${directory}'`,
      );
    const text = this.sources.read(`${directory}/${name}`) ?? '';
    const value = parseKustomization(text);
    if (Object.keys(value).length === 0) throw new CliError(`${name} is empty`);
    for (const [field, instead] of DEPRECATED)
      if (value[field] !== undefined)
        this.sources.warn(
          `# Warning: '${field}' is deprecated. Please use '${instead}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.\n`,
        );
    for (const field of NOT_SIMULATED) if (value[field] !== undefined) this.warnIgnored(field, name);
    return value;
  }

  /** A file of objects, or a directory with a kustomization. */
  private accumulate(directory: string, path: string, built: Built): void {
    const full = this.sources.locate(directory, path);
    if (this.sources.list(full) !== undefined) {
      const own = nothingBuilt();
      const where = `accumulating resources: accumulation err='accumulating resources from '${path}': '${full}' must resolve to a file'`;
      within(`${where}: recursed accumulation of path '${full}'`, () => this.build(full, own));
      for (const each of own.resources)
        within(`${where}: recursed merging from path '${full}'`, () => append(built.resources, each));
      built.namespaceFields.push(...own.namespaceFields);
      built.references.push(...own.references);
      return;
    }
    const missing = (why: string, then: string): CliError =>
      new CliError(
        `accumulating resources: accumulation err='accumulating resources from '${path}': ${why}': must build at directory: ${then}`,
      );
    const text = this.sources.read(full);
    if (text === undefined) {
      const link = `evalsymlink failure on '${full}' : lstat ${full}: no such file or directory`;
      throw missing(link, `not a valid directory: ${link}`);
    }
    if (this.isOutside(directory, full))
      throw missing(`security; file '${full}' is not in or below '${directory}'`, `'${full}': file is not directory`);
    for (const { value } of parseManifest(full, text, parseNewerYaml))
      for (const object of flatten(value as Obj)) {
        if (withCurrentId(built.resources, object).length > 0)
          throw new CliError(
            `accumulating resources: accumulation err='merging resources from '${path}': may not add resource with an already registered id: ${idOf(object)}': must build at directory: '${full}': file is not directory`,
          );
        built.resources.push(resourceOf(object));
      }
  }

  /** The restriction does not apply to addresses. */
  private isOutside(directory: string, full: string): boolean {
    return this.restricted && full.startsWith('/') && directory !== '/' && !full.startsWith(`${directory}/`);
  }

  private file(directory: string, path: string): string {
    const full = this.sources.locate(directory, path);
    const text = this.sources.read(full);
    if (text === undefined)
      throw new CliError(`evalsymlink failure on '${full}' : lstat ${full}: no such file or directory`);
    if (this.isOutside(directory, full))
      throw new CliError(`security; file '${full}' is not in or below '${directory}'`);
    return text;
  }
}
