// Keeps volumes in folders of an NFS share. Models nfs-subdir-external-provisioner.
import type { PersistentVolumeClaim, StorageClass } from '../../../api/types.gen.ts';
import type { Task } from '../../../unix/task.ts';
import { provisioner, type Backend } from './controller.ts';

/** The share is mounted here. */
const SHARE = '/persistentvolumes';

/** `${.PVC.namespace}/${.PVC.annotations.nfs.io/storage-path}` */
function expand(pattern: string, { metadata }: PersistentVolumeClaim): string {
  const { name, namespace = '', labels = {}, annotations = {} } = metadata;
  return pattern.replace(
    /\$\{\.PVC\.(?:(labels|annotations)\.)?([^}]*)\}/g,
    (_, kind: string | undefined, key: string) =>
      kind === undefined ? ({ name, namespace }[key] ?? '') : ((kind === 'labels' ? labels : annotations)[key] ?? ''),
  );
}

function backendOf(task: Task): Backend {
  const variable = (name: string): string => task.vars.get(name) ?? '';
  const root = variable('NFS_PATH').replace(/\/$/, '');
  return {
    name: variable('PROVISIONER_NAME'),
    async provision({ claim, storageClass, name }) {
      if (claim.spec.selector !== undefined) throw new Error('claim Selector is not supported');
      const pattern = storageClass.parameters?.['pathPattern'];
      const { namespace = '', name: claimName } = claim.metadata;
      const folder = pattern === undefined ? `${namespace}-${claimName}-${name}` : expand(pattern, claim);
      task.fs.makeDirectory(`${SHARE}/${folder}`);
      return { nfs: { server: variable('NFS_SERVER'), path: `${root}/${folder}` } };
    },
    async remove({ spec }, storageClass) {
      const folder = (spec.nfs?.path ?? '').slice(root.length + 1);
      const path = `${SHARE}/${folder}`;
      if (folder === '' || task.fs.kind(path) === undefined || isRetained(storageClass)) return;
      if (isArchived(storageClass)) copy(task, path, `${SHARE}/archived-${folder.replaceAll('/', '-')}`);
      task.fs.remove(path);
    },
  };
}

const isRetained = (storageClass: StorageClass | undefined): boolean =>
  storageClass?.parameters?.['onDelete'] === 'retain';

/** `onDelete` wins over the older `archiveOnDelete`. */
function isArchived(storageClass: StorageClass | undefined): boolean {
  const { onDelete = '', archiveOnDelete } = storageClass?.parameters ?? {};
  return onDelete !== 'delete' && archiveOnDelete !== 'false';
}

function copy(task: Task, from: string, to: string): void {
  task.fs.makeDirectory(to);
  for (const name of task.fs.list(from))
    if (task.fs.kind(`${from}/${name}`) === 'directory') copy(task, `${from}/${name}`, `${to}/${name}`);
    else task.fs.write(`${to}/${name}`, task.fs.read(`${from}/${name}`));
}

export const nfs = provisioner(async (task) => backendOf(task));
