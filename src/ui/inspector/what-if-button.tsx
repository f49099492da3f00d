import { useMemo, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { nodeKeyOf } from '../../observe/model/node-names.ts';
import type { Target } from '../../observe/model/target.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { workloadOf } from '../../proof/fields/workload.ts';
import { useCommands, type Command } from '../commands/registry.ts';
import { useIsPageRun } from '../session/use-page-run.ts';
import { useRun } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import { late } from '../widgets/boundary.tsx';

const WhatIfDialog = late(async () => (await import('../what-if/what-if-dialog.tsx')).WhatIfDialog);

const WORKLOADS = [PREFIX.deployments, PREFIX.statefulsets, PREFIX.daemonsets];
const OF_SNAPSHOTS = [...WORKLOADS, PREFIX.nodes, PREFIX.poddisruptionbudgets];

/** A Pod stands for its workload. A comparison would give away a hidden fault or an open prediction. */
export function WhatIfButton({ target }: { readonly target: Target }): ReactNode {
  const world = useWorld('objects');
  const veil = useVeil();
  const isOffered = useIsPageRun() && (veil === undefined || veil === 'future');
  const kinds = useRun().options.topology['snapshot'] === undefined ? WORKLOADS : OF_SNAPSHOTS;
  const own = 'key' in target ? workloadOf(world, target.key) : '';
  const subject = target.kind === 'machine' ? nodeKeyOf(world, target.host) : own;
  return isOffered && kinds.some((prefix) => subject.startsWith(prefix)) && <Button subject={subject} />;
}

function Button({ subject }: { readonly subject: string }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  useCommands(useMemo((): Command[] => [{ name: 'What if…', act: () => setOpen(true) }], []));
  return (
    <>
      <button type="button" title="Repeats your actions with a change, side by side" onClick={() => setOpen(true)}>
        What if…
      </button>
      {isOpen && createPortal(<WhatIfDialog about={subject} close={() => setOpen(false)} />, document.body)}
    </>
  );
}
