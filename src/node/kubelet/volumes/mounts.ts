import type { Mount } from '../../../api/protocols/cri.ts';
import type { Container, Pod, VolumeMount } from '../../../api/types.gen.ts';
import type { Disk } from '../../../sim/env.ts';
import { changeEntry, entriesOf, splitPath, writeEntries } from '../../../unix/attributes.ts';
import { FileSystem, resolvePath } from '../../../unix/file-system.ts';
import type { Kubelet } from '../context.ts';
import { ConfigError, expandReferences } from '../environment.ts';
import { uidOf } from '../format.ts';
import { withDefaultTag } from '../image-puller.ts';
import { pluginOf } from './index.ts';
import { claimedPath } from './persistent.ts';
import { pathOf, podDirectory } from './plugin.ts';

/** The mounts of a container. Throws ConfigError. */
export function mountsOf(
  kubelet: Kubelet,
  pod: Pod,
  container: Container,
  variables: ReadonlyMap<string, string>,
): readonly Mount[] {
  const { disk } = kubelet.env;
  return (container.volumeMounts ?? []).flatMap((mount, index) => {
    const volume = (pod.spec.volumes ?? []).find(({ name }) => name === mount.name);
    if (volume === undefined) return [];
    const containerPath = resolvePath('/', mount.mountPath);
    const image = volume.image?.reference;
    if (image !== undefined) {
      const imageSubPath = subPathOf(mount, variables);
      return [{ containerPath, hostPath: '', readonly: true, image: withDefaultTag(image), imageSubPath }];
    }
    const plugin = pluginOf(volume);
    const base = plugin === undefined ? claimedPath(kubelet, pod, volume) : pathOf(plugin, pod, volume);
    if (base === undefined) return [];
    const sub = subPathOf(mount, variables);
    const bound = `${podDirectory(uidOf(pod))}/volume-subpaths/${volume.name}/${container.name}/${index}`;
    const hostPath =
      sub === '' ? base : plugin?.atomic === true ? copyOf(disk, base, sub, bound) : directoryIn(disk, base, sub);
    return {
      containerPath,
      hostPath,
      readonly: mount.readOnly === true || plugin?.readOnly === true || volume.persistentVolumeClaim?.readOnly === true,
    };
  });
}

/** The container's devices: raw block volumes. Throws ConfigError. */
export function devicesOf(kubelet: Kubelet, pod: Pod, container: Container): readonly Mount[] {
  return (container.volumeDevices ?? []).flatMap(({ name, devicePath }) => {
    if (!devicePath.startsWith('/'))
      throw new ConfigError(`error DevicePath \`${devicePath}\` must be an absolute path`);
    const volume = (pod.spec.volumes ?? []).find((candidate) => candidate.name === name);
    const hostPath = volume === undefined ? undefined : claimedPath(kubelet, pod, volume);
    if (volume === undefined || hostPath === undefined) return [];
    return [{ containerPath: devicePath, hostPath, readonly: volume.persistentVolumeClaim?.readOnly === true }];
  });
}

function subPathOf({ subPath = '', subPathExpr = '' }: VolumeMount, variables: ReadonlyMap<string, string>): string {
  const path = subPathExpr === '' ? subPath : expandAll(subPathExpr, variables);
  if (path.startsWith('/')) throw new ConfigError(`error SubPath \`${path}\` must not be an absolute path`);
  if (path.split('/').includes('..'))
    throw new ConfigError(`unable to provision SubPath \`${path}\`: must not contain '..'`);
  return path.replace(/\/+$/, '');
}

/** Unlike in a command, each variable must exist. */
function expandAll(text: string, variables: ReadonlyMap<string, string>): string {
  const missing = [...text.replaceAll('$$', '').matchAll(/\$\(([^()]*)\)/g)].find(
    ([, name]) => !variables.has(name ?? ''),
  );
  if (missing !== undefined) throw new ConfigError(`missing value for "${missing[1] ?? ''}"`);
  return expandReferences(text, variables);
}

/** Copies a part of a volume, because a bind mount of a file does not follow the link `..data` when it moves. */
function copyOf(disk: Disk, base: string, sub: string, target: string): string {
  const volume = new FileSystem(disk, base, new Map(), []);
  const source = `${base}/${entriesOf(disk, base)['..data']?.link ?? ''}/${sub}`;
  const [directory, name] = splitPath(source);
  for (const old of [target, ...disk.list(`${target}/`)]) disk.remove(old);
  if (volume.kind(`/${sub}`) === 'file') {
    disk.write(target, disk.read(source) ?? '', 'memory');
    changeEntry(disk, ...splitPath(target), entriesOf(disk, directory)[name] ?? {}, 'memory');
  } else {
    writeEntries(disk, target, entriesOf(disk, source), 'memory');
    for (const file of disk.list(`${source}/`))
      disk.write(target + file.slice(source.length), disk.read(file) ?? '', 'memory');
  }
  return target;
}

/** Creates a missing directory with the mode and group of its volume. */
function directoryIn(disk: Disk, base: string, sub: string): string {
  const path = `${base === '/' ? '' : base}/${sub}`;
  if (disk.read(path) === undefined && disk.list(`${path}/`).length === 0) {
    const { mode, gid } = entriesOf(disk, base)['.'] ?? {};
    const own = { ...(mode === undefined ? {} : { mode }), ...(gid === undefined ? {} : { gid }) };
    writeEntries(disk, path, Object.keys(own).length === 0 ? {} : { '.': own });
  }
  return path;
}
