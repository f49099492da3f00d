import { useEffect, useState } from 'react';
import { useRun, useRunState } from '../session/use-run.ts';
import { isLarge } from '../stores/map-layout.ts';
import type { withAftermath } from './current.ts';

/** In a small cluster with full nodes, the map and the status line already tell the whole story. */
export function useHasAftermath(): boolean {
  const isLight = useRun().options.topology['nodes'] === 'light';
  return useRunState(({ machines }) => isLight || isLarge(machines));
}

/** Undefined until its code has loaded, and in runs that don't need it. */
export function useAftermathHeadline(): typeof withAftermath | undefined {
  const isWanted = useHasAftermath();
  const [code, setCode] = useState<{ readonly withAftermath: typeof withAftermath }>();
  useEffect(() => {
    if (isWanted) void import('./current.ts').then(setCode);
  }, [isWanted]);
  return isWanted ? code?.withAftermath : undefined;
}
