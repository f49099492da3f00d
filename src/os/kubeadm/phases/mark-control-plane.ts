// Models cmd/kubeadm/app/phases/markcontrolplane.
import type { Taint } from '../../../api/types.gen.ts';
import type { RestClient } from '../../../client/contract.ts';
import { Nodes } from '../../../client/resources.ts';
import { CONTROL_PLANE_LABELS, CONTROL_PLANE_ROLE } from '../../../kubeadm/configuration.ts';
import { retried } from '../api.ts';
import type { Run } from '../call.ts';

const TAINT: Taint = { key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' };

export const taintText = ({ key, value, effect }: Taint): string => `${key}${value ? `=${value}` : ''}:${effect}`;

export async function markControlPlane(run: Run, client: RestClient): Promise<void> {
  const { name, taints = [TAINT] } = run.node;
  const marking = `[mark-control-plane] Marking the node ${name} as control-plane by adding the`;
  await run.task.print(`${marking} labels: [${CONTROL_PLANE_LABELS.join(' ')}]\n`);
  if (taints.length > 0) await run.task.print(`${marking} taints [${taints.map(taintText).join(' ')}]\n`);
  if (run.dryRun !== undefined) return;
  const labels = Object.fromEntries(CONTROL_PLANE_LABELS.map((label) => [label, '']));
  const mark = async (): Promise<void> => {
    const { metadata, spec } = await client.get(Nodes, name);
    const others = (spec.taints ?? []).filter(
      (old) => !taints.some(({ key, effect }) => key === old.key && effect === old.effect),
    );
    const patch = {
      metadata: { labels, resourceVersion: metadata.resourceVersion },
      spec: { taints: [...taints, ...others] },
    };
    await client.patch(Nodes, name, undefined, 'application/merge-patch+json', patch);
  };
  await retried(run, mark, 'node');
}
