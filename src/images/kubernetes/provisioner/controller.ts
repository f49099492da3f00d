// Provisions and deletes volumes for claims. Models sig-storage-lib-external-provisioner.
import { classOf } from '../../../api/storage.ts';
import type { Node, PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../../api/types.gen.ts';
import {
  PROVISIONED_BY,
  referenceTo,
  requestedSize,
  SELECTED_NODE,
  STORAGE_PROVISIONER,
  waitsForConsumer,
} from '../../../api/volume-binding.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { createInformer } from '../../../client/create-informer.ts';
import { createEventRecorder } from '../../../client/events.ts';
import { logText } from '../../../client/klog.ts';
import { errorText } from '../../../client/request-failure.ts';
import { Nodes, PersistentVolumeClaims, PersistentVolumes, StorageClasses } from '../../../client/resources.ts';
import { createWorkQueue } from '../../../client/work-queue.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { componentEnv, untilSignalled } from '../../common/server.ts';

/** The library's rate limiter. */
const RETRY = { first: 15 * SECOND, longest: 1000 * SECOND };
/** DefaultThreadiness */
const WORKERS = 4;

export interface Request {
  readonly claim: PersistentVolumeClaim;
  readonly storageClass: StorageClass;
  /** The volume's name. */
  readonly name: string;
  /** The node of the claim's first pod, if the class waits for it. */
  readonly node: Node | undefined;
}

export type Place = Pick<PersistentVolume['spec'], 'hostPath' | 'local' | 'nfs' | 'nodeAffinity'>;

/** The storage behind a provisioner's volumes. Its methods throw an Error when they fail, and the controller tries again. */
export interface Backend {
  readonly name: string;
  provision(request: Request): Promise<Place>;
  remove(volume: PersistentVolume, storageClass: StorageClass | undefined): Promise<void>;
}

/** `start` prints why it cannot start, and returns undefined. */
export const provisioner =
  (start: (task: Task, client: Client) => Promise<Backend | undefined>): Command =>
  async (task) => {
    const env = componentEnv(task);
    const client = inClusterClient(env, { userAgent: 'provisioner' });
    const backend = await start(task, client);
    if (backend === undefined) return 1;
    const component = `${backend.name}_${task.context.hostname}`;
    const recorder = createEventRecorder(env, client, { component });
    const claims = createInformer(env, client, PersistentVolumeClaims);
    const volumes = createInformer(env, client, PersistentVolumes);
    const classes = createInformer(env, client, StorageClasses);
    claims.addIndex('uid', ({ metadata }) => [metadata.uid ?? '']);
    const isSynced = (): boolean => claims.synced && volumes.synced && classes.synced;

    const fail = (about: PersistentVolume | PersistentVolumeClaim, reason: string, error: unknown): never => {
      const text = errorText(error);
      recorder.event(about, 'Warning', reason, text);
      logText(env, 'E', 'controller.go:974', `error syncing ${about.metadata.name}: ${text}`);
      throw error;
    };

    /** The selected node. If it is gone, the scheduler selects another one. */
    const nodeOf = async (claim: PersistentVolumeClaim): Promise<Node | undefined> => {
      const { [SELECTED_NODE]: name, ...annotations } = claim.metadata.annotations ?? {};
      if (name === undefined) return undefined;
      try {
        return await client.get(Nodes, name);
      } catch (error) {
        if (error instanceof ApiError && error.reason === 'NotFound')
          await client.update(PersistentVolumeClaims, { ...claim, metadata: { ...claim.metadata, annotations } });
        throw error;
      }
    };

    const syncClaim = async (uid: string): Promise<void> => {
      const [claim] = claims.byIndex('uid', uid);
      if (claim === undefined || !isSynced() || !isWaitingFor(claim, backend.name)) return;
      const storageClass = classes.get(classOf(claim));
      const hasNode = claim.metadata.annotations?.[SELECTED_NODE] !== undefined;
      const name = `pvc-${uid}`;
      if (storageClass === undefined || (waitsForConsumer(storageClass) && !hasNode)) return;
      if (volumes.get(name) !== undefined) return;
      try {
        const node = await nodeOf(claim);
        const about = `${claim.metadata.namespace ?? ''}/${claim.metadata.name}`;
        const text = `External provisioner is provisioning volume for claim "${about}"`;
        recorder.event(claim, 'Normal', 'Provisioning', text);
        const place = await backend.provision({ claim, storageClass, name, node });
        await client.create(PersistentVolumes, volumeOf(claim, storageClass, name, backend, place));
      } catch (error) {
        fail(claim, 'ProvisioningFailed', error);
      }
      recorder.event(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${name}`);
    };

    const syncVolume = async (name: string): Promise<void> => {
      const volume = volumes.get(name);
      if (volume === undefined || !isSynced() || !isSurplus(volume, backend.name)) return;
      try {
        await backend.remove(volume, classes.get(classOf(volume)));
      } catch (error) {
        fail(volume, 'VolumeFailedDelete', error);
      }
      await client.delete(PersistentVolumes, name);
    };

    const claimQueue = createWorkQueue(env, { name: 'claims', workers: WORKERS, retry: RETRY, work: syncClaim });
    const volumeQueue = createWorkQueue(env, { name: 'volumes', workers: WORKERS, retry: RETRY, work: syncVolume });
    claims.onChange((claim) => claim !== undefined && claimQueue.add(claim.metadata.uid ?? ''));
    volumes.onChange((volume) => volume !== undefined && volumeQueue.add(volume.metadata.name));
    const addAll = (): void => {
      if (!isSynced()) return;
      for (const { metadata } of claims.list()) claimQueue.add(metadata.uid ?? '');
      for (const { metadata } of volumes.list()) volumeQueue.add(metadata.name);
    };
    for (const informer of [claims, volumes, classes]) {
      informer.whenSynced(addAll);
      informer.start();
    }
    logText(env, 'I', 'controller.go:810', `Starting provisioner controller ${component}!`);
    return untilSignalled(task);
  };

function isWaitingFor({ metadata, spec }: PersistentVolumeClaim, provisionerName: string): boolean {
  return metadata.annotations?.[STORAGE_PROVISIONER] === provisionerName && (spec.volumeName ?? '') === '';
}

function isSurplus({ metadata, spec, status }: PersistentVolume, provisionerName: string): boolean {
  const isOwn = metadata.annotations?.[PROVISIONED_BY] === provisionerName && metadata.deletionTimestamp === undefined;
  return isOwn && status?.phase === 'Released' && spec.persistentVolumeReclaimPolicy === 'Delete';
}

function volumeOf(
  claim: PersistentVolumeClaim,
  { mountOptions, reclaimPolicy = 'Delete' }: StorageClass,
  name: string,
  backend: Backend,
  place: Place,
): PersistentVolume {
  const { accessModes } = claim.spec;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name, annotations: { [PROVISIONED_BY]: backend.name } },
    spec: {
      ...(accessModes === undefined ? {} : { accessModes }),
      capacity: { storage: requestedSize(claim) },
      claimRef: referenceTo(claim),
      ...(mountOptions === undefined ? {} : { mountOptions }),
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: classOf(claim),
      volumeMode: 'Filesystem',
      ...place,
    },
  };
}
