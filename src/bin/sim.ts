// `npm run sim -- --seed N [--minutes M] [--seeds COUNT] [--faults any|leaders|clocks|apps]`: runs seeds in this thread and prints one JSON line
// for each. `--shrink RUNS`: repeats a failing seed with fewer inputs and prints the rest. `--keep 3,17`: uses only those inputs. `npm run
// sim -- --etcd --seed N [--seconds S]`: runs etcd alone under constant faults. `npm run sim -- --recording FILE [--placement
// in-thread|pool]`: replays a saved run and exits with code 1 if the result differs. `--kubernetes-version` works as in fuzz.ts.
import { createInThread } from '../sim/placement/in-thread.ts';
import type { Placement } from '../sim/placement/placement.ts';
import { programs } from '../cluster/programs.ts';
import { faultStyleOf, replayCommand, versionsOf } from '../verification/fuzz/command-line.ts';
import { etcdPlanOf, runEtcdPlan } from '../verification/fuzz/etcd-run.ts';
import { judge, shrunk } from '../verification/fuzz/judge.ts';
import { withInputs } from '../verification/fuzz/shrink.ts';
import { planOf, runPlan } from '../verification/fuzz/random-run.ts';
import { createThreadPool, serveThread } from '../cluster/threads.ts';
import { replayFile } from './commands/replay.ts';
import { exitWith } from './exit.ts';
import { readFlags } from './script-flags.ts';

const THREADS = 2;
const flags = readFlags(
  process.argv.slice(2),
  ['seed', 'seeds', 'minutes', 'shrink', 'seconds'],
  ['recording', 'placement', 'etcd', 'keep', 'faults', 'kubernetes-version'],
);
if (!serveThread()) {
  const file = flags.get('recording') ?? '';
  process.exitCode = (await (file !== '' ? replay(file) : flags.bool('etcd', false) ? runEtcd() : runSeeds())) ? 0 : 1;
}

async function runSeeds(): Promise<boolean> {
  const first = flags.int('seed', 1);
  const count = flags.int('seeds', 1);
  const minutes = flags.int('minutes', 10);
  const runs = flags.int('shrink', 0);
  const keep = flags.get('keep') ?? '';
  const versions = versionsOf(flags);
  let failed = 0;

  for (let seed = first; seed < first + count; seed++) {
    const whole = planOf(seed, minutes, faultStyleOf(flags), versions[seed % versions.length]);
    const report = await runPlan(keep === '' ? whole : withInputs(whole, keep.split(',').map(Number)));
    const problems = judge(report, keep === '' ? minutes : undefined);
    for (const problem of problems) console.error(problem);
    console.log(JSON.stringify({ ...report, violations: problems.length }));
    if (problems.length > 0) {
      failed++;
      console.error(replayCommand(whole, minutes, keep));
      const [violation] = report.violations;
      if (runs > 0 && violation !== undefined)
        console.error((await shrunk(whole, minutes, violation.invariant, runs)).join('\n'));
    }
  }
  return failed === 0;
}

async function runEtcd(): Promise<boolean> {
  const report = await runEtcdPlan(etcdPlanOf(flags.int('seed', 1), flags.int('seconds', 20)));
  for (const { invariant, at, text } of report.violations)
    console.error(`${invariant} at ${at / 1_000_000} s: ${text}`);
  console.log(JSON.stringify({ ...report, violations: report.violations.length }));
  return report.violations.length === 0;
}

async function replay(file: string): Promise<boolean> {
  try {
    return await replayFile(file, placementOf(flags.get('placement') ?? 'in-thread'));
  } catch (error) {
    return exitWith(error);
  }
}

function placementOf(name: string): Placement {
  switch (name) {
    case 'in-thread':
      return createInThread(programs);
    case 'pool':
      return createThreadPool(new URL(import.meta.url), THREADS);
    default:
      throw new Error(`--placement must be in-thread or pool: got ${name}`);
  }
}
