// Turns what kubectl printed about a real cluster into a topology.
import { IMPLIED_VERSION, LATEST_VERSION, RELEASES } from '../api/releases.ts';
import type { JsonObject } from '../lib/json.ts';
import { inferClasses, settleBudgets, settleNamespaces } from './admission.ts';
import { collect } from './collect.ts';
import { checkSize, SnapshotError, snapshotPaths, type SnapshotFiles } from './input.ts';
import { pathOf, uidOf } from './inventory.ts';
import { settleNodes } from './nodes.ts';
import { linkOwners } from './owners.ts';
import { settlePods } from './pods.ts';
import { renameReservedNodes } from './reserved-names.ts';
import { settleVolumes } from './volumes.ts';
import { settleWorkloads } from './workloads.ts';

export { SnapshotError };

const NO_BUDGETS =
  "The snapshot doesn't show all PodDisruptionBudgets, so drains get no verdict. If the cluster has none, open the snapshot together with a .json file that has the output of: kubectl get --raw /apis/policy/v1/poddisruptionbudgets";

/** Returns a topology as `parseTopology` takes it. Throws SnapshotError. `onProgress` gets the share of objects read. */
export async function readSnapshot(
  files: SnapshotFiles,
  onProgress: (share: number) => void = () => {},
): Promise<JsonObject> {
  checkSize(snapshotPaths(Object.keys(files)).reduce((sum, path) => sum + (files[path]?.length ?? 0), 0));
  const { inventory, showsBudgets, minor } = collect(files, onProgress);
  const { notes } = inventory;
  renameReservedNodes(inventory);
  const machines = settleNodes(inventory);
  if (machines.length === 0) {
    const reason = notes.list().find(({ text }) => text.startsWith('Node '))?.text ?? '';
    throw new SnapshotError(`None of the snapshot's Nodes is valid. ${reason}`);
  }
  settlePods(inventory);
  settleVolumes(inventory);
  linkOwners(inventory);
  const revisions = settleWorkloads(inventory);
  inferClasses(inventory);
  settleBudgets(inventory);
  settleNamespaces(inventory);

  const hasBudgets = showsBudgets && !inventory.rejected.has('PodDisruptionBudget');
  if (!hasBudgets) notes.add('missing', NO_BUDGETS);
  const version = minor >= RELEASES[LATEST_VERSION].minor ? LATEST_VERSION : IMPLIED_VERSION;
  if (minor !== 0 && minor !== RELEASES[version].minor)
    notes.add('not-simulated', `The cluster runs Kubernetes 1.${minor}, but the simulation behaves like ${version}.`);
  // The run has its own epoch, so it sets the times.
  for (const { metadata } of inventory.all()) delete metadata.creationTimestamp;
  const objects = [
    ...inventory.all(),
    ...revisions.map((revision) => ({
      ...revision,
      metadata: { ...revision.metadata, uid: uidOf(revision.kind, pathOf(revision)) },
    })),
  ];
  const snapshot = { objects: objects as unknown as JsonObject[], hasBudgets, notes: notes.list() };
  const cluster = { version, controlPlanes: 1, controlPlaneNodes: false, nodes: 'light' };
  return { ...cluster, workers: machines.length, machines, snapshot };
}
