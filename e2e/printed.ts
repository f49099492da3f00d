import { expect } from '@playwright/test';
import { run, type ClusterPage } from './cluster-page.ts';

/** Clears the screen, runs a command and returns what the screen then shows. */
export async function printed(cluster: ClusterPage, command: string): Promise<string> {
  await run(cluster, 'clear');
  // The screen draws its text some frames after a command has ended.
  await expect(cluster.terminal).toHaveText('laptop:~$');
  await run(cluster, command);
  await expect(cluster.terminal).toHaveText(/\S[^]*laptop:~\$\s*$/);
  // A long line wraps.
  return (await cluster.terminal.innerText()).replaceAll(/(?<=[^\n]{80})\n/g, '');
}
