import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseTopology, type Topology } from '../../cluster/topology.ts';
import { must } from '../../lib/assert.ts';
import { StoryObserver } from '../../observe/story/observer.ts';
import { rescueRun } from '../../gateway/heap-limit.ts';
import { quotePath, writeKubeconfig } from '../../gateway/kubeconfig.ts';
import type { ServeOptions } from '../../gateway/serve-options.ts';
import { startServing, type Serving } from '../../gateway/serving.ts';
import { withNeededFormat } from '../../recording/format.ts';

/** Interval at which the program checks for errors of the run. */
const LOOK_INTERVAL_MS = 1_000;
const PROGRESS_INTERVAL_MS = 10_000;

const log = (text: string): void => console.error(text);

/** Runs a cluster without a page, for kubectl, helm and client libraries, until a signal ends the process. */
export async function serve(options: ServeOptions): Promise<void> {
  let serving: Serving | undefined;
  let ending = false;
  const observer = options.recording === undefined ? undefined : new StoryObserver();
  const end = async (code: number): Promise<void> => {
    if (ending) return;
    ending = true;
    // A cluster that is still booting has nothing to save.
    if (serving !== undefined) {
      await serving.close();
      const recording = JSON.stringify({
        ...withNeededFormat(await serving.session.export()),
        story: observer?.story(),
      });
      if (options.recording !== undefined) writeFileSync(options.recording, recording);
      else if (code !== 0) log(rescueRun(recording));
    }
    process.exit(code);
  };
  const { seed, snapshot } = options;
  const topology = snapshot === undefined ? options.topology : await openSnapshot(snapshot, options.topology);
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => void end(0));
  log(`booting ${topology.controlPlanes} control planes and ${topology.workers} workers, seed ${seed} …`);
  const kubeconfig = resolve(options.kubeconfig ?? join(mkdtempSync(join(tmpdir(), 'kubarium-')), 'kubeconfig'));
  const listening = (text: string): void => writeKubeconfig(kubeconfig, text);
  let loggedAt = Date.now();
  const onProgress = (ready: number, nodes: number): void => {
    if (Date.now() - loggedAt < PROGRESS_INTERVAL_MS) return;
    loggedAt = Date.now();
    log(`${ready} of ${nodes} nodes are Ready. Press Ctrl-C to cancel.`);
  };
  const { session, address } = (serving = await startServing({
    ...options,
    topology,
    listening,
    onProgress,
    observer: observer?.see,
  }));
  console.log(JSON.stringify({ ready: true, server: address, kubeconfig }));
  const state = snapshot === undefined ? 'every node is Ready' : 'the cluster has started';
  log(`${state}. Try: kubectl --kubeconfig ${quotePath(kubeconfig)} get nodes`);
  const look = async (): Promise<void> => {
    const { error } = await session.status();
    if (error === undefined || ending) return;
    log(`the run failed: ${error}`);
    await end(1);
  };
  setInterval(() => void look(), LOOK_INTERVAL_MS);
}

/** Reads the snapshot and prints its summary. */
async function openSnapshot(path: string, { door, secret }: Topology): Promise<Topology> {
  const { readSnapshotAt } = await import('../../library/read-snapshot.ts');
  const { summarize, summaryText } = await import('../../snapshot/summary.ts');
  const { printable } = await import('../../drill/report/terminal.ts');
  const topology = parseTopology({ ...(await readSnapshotAt(path)), door, secret });
  const summary = summaryText(summarize(topology.machines ?? [], must(topology.snapshot)));
  for (const line of summary.split('\n')) log(printable(line));
  return topology;
}
