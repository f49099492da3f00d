import type { KubernetesRelease } from '../../../api/releases.ts';
import { isObject } from '../../../lib/json.ts';
import { CliError } from '../errors.ts';
import { at, bool, list, record, str, stringMap, strings } from '../object.ts';
import type { Obj } from '../server.ts';
import { fieldSpecsOf } from './field-spec.ts';
import { generate, type ReadFile } from './generators.ts';
import { setNamespace } from './namespace.ts';
import { patchResources } from './patches.ts';
import { replaceValues } from './replacements.ts';
import { idOf, kindOf, type Resource } from './resource.ts';
import { addAffix, addPairs, setCountsAndImages } from './transformers.ts';

type Plugin = (resources: Resource[], config: Obj, read: ReadFile, release: KubernetesRelease) => void;

const generator =
  (kind: 'ConfigMap' | 'Secret'): Plugin =>
  (resources, config, read) => {
    const { name = '', namespace = '' } = record(config, 'metadata');
    generate(resources, kind, { name, namespace, ...config }, {}, read);
  };

const affixes: Plugin = (resources, config) => {
  for (const side of ['prefix', 'suffix'] as const)
    addAffix(resources, side, str(config, side), fieldSpecsOf(config, 'fieldSpecs'));
};

const pairs =
  (field: string): Plugin =>
  (resources, config) =>
    addPairs(resources, stringMap(config, field), fieldSpecsOf(config, 'fieldSpecs'));

const patch: Plugin = (resources, config, read) => {
  const path = str(config, 'path');
  const text = path === '' ? str(config, 'patch') || str(config, 'jsonOp') : read(path);
  const target = isObject(at(config, 'target')) ? record(config, 'target') : undefined;
  patchResources(resources, text, target, record(config, 'options'));
};

const PLUGINS: Readonly<Record<string, Plugin>> = {
  AnnotationsTransformer: pairs('annotations'),
  ConfigMapGenerator: generator('ConfigMap'),
  ImageTagTransformer: (resources, config) => setCountsAndImages(resources, { images: [record(config, 'imageTag')] }),
  LabelTransformer: pairs('labels'),
  NamespaceTransformer: (resources, config) =>
    setNamespace(resources, str(config, 'metadata', 'namespace'), {
      fields: fieldSpecsOf(config, 'fieldSpecs'),
      unsetOnly: bool(config, 'unsetOnly'),
      subjects: str(config, 'setRoleBindingSubjects'),
    }),
  PatchJson6902Transformer: patch,
  PatchStrategicMergeTransformer: (resources, config, read) => {
    for (const text of [...strings(config, 'paths').map(read), str(config, 'patches')]) patchResources(resources, text);
  },
  PatchTransformer: patch,
  PrefixSuffixTransformer: affixes,
  PrefixTransformer: affixes,
  ReplacementTransformer: (resources, config, read, release) =>
    replaceValues(resources, list(config, 'replacements'), read, release),
  ReplicaCountTransformer: (resources, config) =>
    setCountsAndImages(resources, { replicas: [record(config, 'replica')] }),
  SecretGenerator: generator('Secret'),
  SuffixTransformer: affixes,
};

export const isSimulatedPlugin = (config: Obj): boolean =>
  str(config, 'apiVersion') === 'builtin' && Object.hasOwn(PLUGINS, kindOf(config));

/** Runs an entry of `generators` or `transformers`. Models api/internal/builtins. */
export function runPlugin(resources: Resource[], config: Obj, read: ReadFile, release: KubernetesRelease): void {
  const plugin = isSimulatedPlugin(config) ? PLUGINS[kindOf(config)] : undefined;
  if (plugin === undefined) throw new CliError(`Kubarium does not simulate the kustomize plugin ${idOf(config)}`);
  plugin(resources, config, read, release);
}
