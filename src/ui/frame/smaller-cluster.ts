import { optionsOf } from '../session/options.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';

/** Replaces a run with a new cluster that has the same files. The address follows, so a reload doesn't bring the large one back. */
export function openSmallerCluster(page: Page, { options, work }: Run, workers: number): void {
  const { files, drafts } = work.state.getState();
  const address = new URLSearchParams(location.hash.slice(1));
  const next = address.has('workers') ? address : new URLSearchParams();
  next.set('workers', String(workers));
  history.replaceState(null, '', `#${next.toString()}`);
  // A snapshot can't shrink, so an ordinary cluster replaces it.
  const topology = { ...(options.topology['machines'] === undefined && options.topology), workers };
  void page.open(
    optionsOf(options.seed, topology, page.hasGateway),
    files.size + drafts.size > 0 ? { files, drafts } : undefined,
  );
}
