// The package's library: `import { createCluster } from 'kubarium'`.
import { LATEST_VERSION, parseMinorVersion } from '../api/releases.ts';
import { programs } from '../cluster/programs.ts';
import { parseTopology } from '../cluster/topology.ts';
import type { DrillInput } from '../drill/result.ts';
import { checkClusterFits, createHeapCheck } from '../gateway/heap-limit.ts';
import { parseRecording } from '../recording/recording.ts';
import { replayRecording } from '../recording/replay.ts';
import { createInThread } from '../sim/placement/in-thread.ts';
import { readInput } from './drill/read-paths.ts';
import { drillReportOf } from './drill/report.ts';
import { RunningCluster } from './running-cluster.ts';
import type {
  Cluster,
  ClusterOptions,
  DrillOptions,
  DrillReport,
  ReplayResult,
  SnapshotDrillOptions,
  SnapshotDrillReport,
  WhyOptions,
  WhyReport,
} from './types.ts';

export type {
  BootProgress,
  Cluster,
  ClusterOptions,
  DrilledCell,
  DrilledFailure,
  DrilledFault,
  DrillFix,
  DrillLocation,
  DrillNotice,
  DrillOptions,
  DrillReport,
  DrillVerdict,
  Duration,
  Kubeconfig,
  ReplayResult,
  SnapshotDrillOptions,
  SnapshotDrillReport,
  Survival,
  TestedChange,
  TimeoutOptions,
  WhyOptions,
  WhyReport,
} from './types.ts';

/** Boots a cluster. Resolves when every node is Ready, or with `bare` or `empty`, when the machines have started. */
export function createCluster(options: ClusterOptions = {}): Promise<Cluster> {
  return RunningCluster.boot(options);
}

/** Replays the text of a saved run, and compares the results. Rejects a text that is no recording. */
export async function replay(text: string): Promise<ReplayResult> {
  const recording = parseRecording(text);
  checkClusterFits(parseTopology(recording.topology));
  return replayRecording(recording, createInThread(programs), createHeapCheck());
}

/** Explains what is wrong at the end of a saved run, and searches for a change that makes it work. Rejects a text that is no recording. */
export async function why(text: string, options?: WhyOptions): Promise<WhyReport> {
  return (await import('./why.ts')).explainRecording(text, options);
}

/** Tries each failure on an application, in several threads. Rejects a path that cannot be read. */
export function drill(input: string | readonly string[] | DrillOptions): Promise<DrillReport>;
/** Tries each zone outage, power cut and drain on a snapshot of a cluster. Rejects a snapshot that cannot be read. */
export function drill(options: SnapshotDrillOptions): Promise<SnapshotDrillReport>;
export async function drill(input: string | readonly string[] | DrillOptions | SnapshotDrillOptions) {
  const options = typeof input === 'string' || 'length' in input ? { paths: [input].flat() } : input;
  const { jobs } = options as DrillOptions;
  if (jobs !== undefined && (!Number.isInteger(jobs) || jobs < 1))
    throw new Error(`jobs must be a whole number of at least 1: got ${jobs}`);
  return 'snapshot' in options ? (await import('./drill/snapshot.ts')).drillSnapshot(options) : drillManifests(options);
}

async function drillManifests(options: DrillOptions): Promise<DrillReport> {
  const { paths = [], files = {}, signal, strict, jobs, fix, kubernetesVersion: version, ...rest } = options;
  const { values, set, setString, setJson, release, namespace, ...choices } = rest;
  const unknown = Object.keys(choices).find((key) => key !== 'only' && key !== 'seed');
  if (unknown !== undefined)
    throw new Error(
      `unknown option ${unknown}: drill takes paths, files, only, seed, kubernetesVersion, strict, jobs, fix and signal, and for a chart values, set, setString, setJson, release and namespace`,
    );
  const lists = { values, set, setString, setJson };
  for (const [name, list = []] of Object.entries(lists))
    if (!Array.isArray(list) || list.some((item) => typeof item !== 'string'))
      throw new Error(`${name} must be a list of strings`);
  const kubernetesVersion = parseMinorVersion(version ?? LATEST_VERSION, 'kubernetesVersion');
  const { drillInThreads } = await import('./drill/threads.ts');
  const run = (drillInput: DrillInput) => drillInThreads(drillInput, { jobs, cancel: signal });
  const manifests = {
    ...(await readInput(paths, files, { ...lists, release, namespace })),
    ...choices,
    kubernetesVersion,
  };
  const before = await run(manifests);
  if (fix !== true) return drillReportOf(before, choices.only, strict);
  const { fixDrill } = await import('../drill/fix/fix.ts');
  return drillReportOf(before, choices.only, strict, {
    ...(await fixDrill(manifests, run, { before })),
    written: false,
  });
}
