import { useMemo, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import type { Target } from '../../observe/model/target.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { workloadOf } from '../../proof/fields/workload.ts';
import { useCommands, type Command } from '../commands/registry.ts';
import { useIsPageRun } from '../session/use-page-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import { late } from '../widgets/boundary.tsx';

const WhatIfDialog = late(async () => (await import('../what-if/what-if-dialog.tsx')).WhatIfDialog);

const WORKLOADS = [PREFIX.deployments, PREFIX.statefulsets, PREFIX.daemonsets];

/** A Pod stands for its workload. A comparison would give away a hidden fault or an open prediction. */
export function WhatIfButton({ target }: { readonly target: Target }): ReactNode {
  const world = useWorld('objects');
  const veil = useVeil();
  const isOffered = useIsPageRun() && (veil === undefined || veil === 'future');
  const workload = 'key' in target ? workloadOf(world, target.key) : '';
  return isOffered && WORKLOADS.some((prefix) => workload.startsWith(prefix)) && <Button workload={workload} />;
}

function Button({ workload }: { readonly workload: string }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  useCommands(useMemo((): Command[] => [{ name: 'What if…', act: () => setOpen(true) }], []));
  return (
    <>
      <button type="button" title="Repeats your actions with a change to this workload" onClick={() => setOpen(true)}>
        What if…
      </button>
      {isOpen && createPortal(<WhatIfDialog workload={workload} close={() => setOpen(false)} />, document.body)}
    </>
  );
}
