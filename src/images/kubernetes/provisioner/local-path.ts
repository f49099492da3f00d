// Keeps volumes in folders of the pods' nodes. Models rancher/local-path-provisioner.
import { quantityValue } from '../../../api/quantity.ts';
import type { PersistentVolume, Pod } from '../../../api/types.gen.ts';
import { requestedSize, sizeOf } from '../../../api/volume-binding.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import { errorText } from '../../../client/request-failure.ts';
import { ConfigMaps, Nodes, Pods } from '../../../client/resources.ts';
import { readYaml } from '../../../lib/yaml/index.ts';
import { formatTime } from '../../../lib/time.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import { flag } from '../../common/server.ts';
import { provisioner, type Backend, type Place, type Request } from './controller.ts';
import { parseConfig, rootOn, type Config } from './local-path-config.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const HELPER_POD = 'helperPod.yaml';
const SCRIPTS = { create: 'setup', delete: 'teardown' } as const;

/** The place of a volume. */
interface Folder {
  readonly volume: string;
  readonly path: string;
  /** Undefined: all nodes share the folder. */
  readonly node: string | undefined;
  readonly size: string;
  readonly mode: string;
}

const logrus = (task: Task, level: 'info' | 'fatal', text: string): Promise<void> =>
  task.printError(`time="${formatTime(task.env.now())}" level=${level} msg=${JSON.stringify(text)}\n`);

class LocalPath implements Backend {
  readonly name: string;
  readonly #task: Task;
  readonly #client: Client;
  readonly #namespace: string;
  readonly #configMap: string;
  readonly #account: string;
  #helperPod = '';

  constructor(task: Task, client: Client) {
    this.#task = task;
    this.#client = client;
    const option = (name: string, fallback: string, variable = ''): string =>
      flag(task, name, task.vars.get(variable) ?? fallback);
    this.name = option('provisioner-name', 'rancher.io/local-path', 'PROVISIONER_NAME');
    this.#namespace = option('namespace', 'local-path-storage', 'POD_NAMESPACE');
    this.#configMap = option('configmap-name', 'local-path-config');
    this.#account = option('service-account-name', 'local-path-provisioner-service-account', 'SERVICE_ACCOUNT_NAME');
  }

  /** A file, or a key of the ConfigMap. The file follows changes of the ConfigMap. */
  async #config(): Promise<Config> {
    const file = flag(this.#task, 'config', '');
    if (file === '') return parseConfig(await this.#setting('config.json'));
    const { fs } = this.#task;
    if (fs.kind(file) === 'file') return parseConfig(fs.read(file));
    throw new Error(`fail to load config file ${file}: open ${file}: no such file or directory`);
  }

  async provision({ claim, storageClass, name, node }: Request): Promise<Place> {
    const { namespace = '', name: claimName, annotations = {} } = claim.metadata;
    const { parameters = {}, metadata } = storageClass;
    const config = await this.#configOf(metadata.name);
    const shared = config.sharedFileSystemPath;
    if (shared === undefined) refuse(claim.spec);
    if (shared === undefined && node === undefined) throw new Error('configuration error, no node was specified');
    const nodeName = shared === undefined ? node?.metadata.name : undefined;
    const root = shared ?? rootOn(config, nodeName ?? '', parameters['nodePath']);
    const names = new Map(Object.entries({ PVName: name, 'PVC.Name': claimName, 'PVC.Namespace': namespace }));
    const folder =
      parameters['pathPattern']?.replace(/\{\{\s*\.([\w.]+)\s*\}\}/g, (_, key: string) => names.get(key) ?? '') ??
      `${name}_${namespace}_${claimName}`;
    const path = `${root}/${folder}`.replace(/\/+/g, '/');
    const size = requestedSize(claim);
    const mode = claim.spec.volumeMode ?? 'Filesystem';
    await this.#run('create', { volume: name, path, node: nodeName, size, mode }, config);
    const type = annotations['volumeType'] ?? metadata.annotations?.['defaultVolumeType'] ?? 'hostPath';
    const source =
      type.toLowerCase() === 'local' ? { local: { path } } : { hostPath: { path, type: 'DirectoryOrCreate' } };
    if (nodeName === undefined) return source;
    const values = [node?.metadata.labels?.[HOSTNAME] ?? nodeName];
    const matchExpressions = [{ key: HOSTNAME, operator: 'In', values }];
    return { ...source, nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } };
  }

  async remove(volume: PersistentVolume): Promise<void> {
    const { metadata, spec } = volume;
    const path = spec.hostPath?.path ?? spec.local?.path ?? '';
    const terms = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
    const node = terms.flatMap(({ matchExpressions = [] }) => matchExpressions)[0]?.values?.[0];
    if (node !== undefined && !(await this.#exists(node)))
      return logrus(this.#task, 'info', `Node ${node} does not exist, skipping cleanup of volume ${metadata.name}`);
    const folder = { volume: metadata.name, path, node, size: sizeOf(volume), mode: 'Filesystem' };
    try {
      await this.#run('delete', folder, await this.#configOf(spec.storageClassName ?? ''));
    } catch (error) {
      throw new Error(`failed to delete volume ${metadata.name}: ${errorText(error)}`);
    }
  }

  async #configOf(storageClass: string): Promise<Config> {
    const config = await this.#config();
    const { storageClassConfigs = {}, cmdTimeoutSeconds = 120 } = config;
    return { cmdTimeoutSeconds, ...(storageClassConfigs[storageClass] ?? config) };
  }

  /** Loads the helper pod of the ConfigMap. If the ConfigMap is mounted, the helper pod follows its changes. */
  async load(): Promise<void> {
    await this.#config();
    this.#helperPod = await this.#setting(HELPER_POD);
  }

  async #setting(key: string): Promise<string> {
    const { data = {} } = await this.#client.get(ConfigMaps, this.#configMap, this.#namespace);
    const value = data[key];
    if (value === undefined) throw new Error(`${key} is not exist in local-path-config ConfigMap`);
    return value;
  }

  #template(): string {
    const file = `${this.#task.vars.get('CONFIG_MOUNT_PATH') ?? ''}/${HELPER_POD}`;
    return this.#task.fs.kind(file) === 'file' ? this.#task.fs.read(file) : this.#helperPod;
  }

  async #exists(node: string): Promise<boolean> {
    try {
      await this.#client.get(Nodes, node);
      return true;
    } catch (error) {
      if (error instanceof ApiError && error.reason === 'NotFound') return false;
      throw error;
    }
  }

  /** Runs one of the ConfigMap's scripts in a pod, and waits for its end. */
  async #run(step: 'create' | 'delete', folder: Folder, { cmdTimeoutSeconds = 0 }: Config): Promise<void> {
    const { name } = await this.#start(step, folder);
    const where = [folder.node, folder.path].filter((part) => part !== undefined).join(':');
    try {
      for (let tries = 0; tries < cmdTimeoutSeconds; tries++) {
        const { status } = await this.#client.get(Pods, name, this.#namespace);
        if (status?.phase === 'Succeeded')
          return await logrus(this.#task, 'info', `Volume ${folder.volume} has been ${step}d on ${where}`);
        await this.#task.env.sleep(SECOND);
      }
      throw new Error(`create process timeout after ${cmdTimeoutSeconds} seconds`);
    } catch (error) {
      throw new Error(`failed to ${step} volume ${folder.volume}: ${errorText(error)}`);
    } finally {
      await this.#client.delete(Pods, name, this.#namespace);
    }
  }

  async #start(step: 'create' | 'delete', { volume, path, node, size, mode }: Folder): Promise<Pod['metadata']> {
    const { metadata, spec } = readYaml(this.#template()) as Pod;
    const parent = path.slice(0, path.lastIndexOf('/'));
    const bytes = String(quantityValue(size));
    const [first, ...others] = spec.containers;
    const container: Pod['spec']['containers'][number] = {
      name: 'helper-pod',
      image: flag(this.#task, 'helper-image', 'rancher/library-busybox:1.32.1'),
      ...first,
      command: ['/bin/sh', `/script/${SCRIPTS[step]}`],
      args: ['-p', path, '-s', bytes, '-m', mode, '-a', step],
      env: [
        ...(first?.env ?? []),
        { name: 'VOL_DIR', value: path },
        { name: 'VOL_MODE', value: mode },
        { name: 'VOL_SIZE_BYTES', value: bytes },
      ],
      volumeMounts: [
        ...(first?.volumeMounts ?? []),
        { name: 'script', mountPath: '/script' },
        { name: 'data', mountPath: parent },
      ],
    };
    const items = Object.values(SCRIPTS).map((key) => ({ key, path: key }));
    const pod: Pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { ...metadata, name: `${metadata.name}-${step}-${volume}`.slice(0, 128), namespace: this.#namespace },
      spec: {
        tolerations: [{ key: 'node.kubernetes.io/disk-pressure', operator: 'Exists', effect: 'NoSchedule' }],
        ...spec,
        containers: [container, ...others],
        ...(node === undefined ? {} : { nodeName: node }),
        restartPolicy: 'Never',
        serviceAccountName: this.#account,
        volumes: [
          ...(spec.volumes ?? []),
          { name: 'data', hostPath: { path: parent, type: 'DirectoryOrCreate' } },
          { name: 'script', configMap: { name: this.#configMap, items } },
        ],
      },
    };
    await logrus(this.#task, 'info', `create the helper pod ${pod.metadata.name} into ${this.#namespace}`);
    try {
      await this.#client.create(Pods, pod);
    } catch (error) {
      // An earlier attempt left it.
      if (!(error instanceof ApiError) || error.reason !== 'AlreadyExists') throw error;
    }
    return pod.metadata;
  }
}

function refuse({ selector, accessModes = [] }: Request['claim']['spec']): void {
  if (selector !== undefined) throw new Error('claim.Spec.Selector is not supported');
  if (!accessModes.every((mode) => mode === 'ReadWriteOnce' || mode === 'ReadWriteOncePod'))
    throw new Error('NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes');
}

export const localPath = provisioner(async (task, client) => {
  const backend = new LocalPath(task, client);
  try {
    await backend.load();
    return backend;
  } catch (error) {
    await logrus(task, 'fatal', `Error starting daemon: ${errorText(error)}`);
    return undefined;
  }
});
