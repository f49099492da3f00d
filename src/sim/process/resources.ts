// A process's side of its cgroup: using CPU and memory, and reading usage.
import { assert } from '../../lib/assert.ts';
import { LOOKAHEAD, MILLISECOND, type Micros } from '../env.ts';
import { CORES } from '../hardware.ts';
import type { CpuDelay } from '../load-records.ts';
import { CPU_PERIOD, type ResourceOp, type Resources, type UsageChanges } from '../resources.ts';
import type { ProcessState, UsageMirror } from './state.ts';

/** Each thread may be this far ahead of the clock without asking the kernel. Models sched_cfs_bandwidth_slice_us. */
const TIME_SLICE: Micros = 5 * MILLISECOND;
/** Such work is reported to the kernel once it adds up to this much, or with the first work after `REPORT_INTERVAL`. */
const REPORT_THRESHOLD: Micros = 10 * MILLISECOND;
const REPORT_INTERVAL: Micros = 250 * MILLISECOND;
const NO_DELAY: CpuDelay = { queued: 0, throttled: 0, contended: 0 };
/** Amounts of work, threads and bytes come from users, and the kernel's sums of them must stay finite and exact. */
const MAX_AMOUNT = 1e12;
const bounded = (amount: number): number => (amount > 0 ? Math.min(Math.ceil(amount), MAX_AMOUNT) : 0);

type Ask = (op: ResourceOp) => void;

export function createResources(state: ProcessState, ended: () => void): Resources {
  const ask: Ask = (op) => {
    if (!state.dead) state.effects.push({ kind: 'resources', op, cause: state.cause });
  };
  const holders = new WeakMap<object, readonly [bytes: number, waiting: number]>();
  const held = { bytes: state.idleMemory, waiting: 0 };
  return {
    ...createProcessor(state, ask),
    occupy: (threads) => ask({ op: 'occupy', threads: bounded(threads) - bounded(-threads) }),
    isShort: () => state.cpu.isShort,
    hold(holder, wanted, waiting = 0) {
      const bytes = bounded(wanted);
      const [oldBytes, oldWaiting] = holders.get(holder) ?? [0, 0];
      if (bytes === oldBytes && waiting === oldWaiting) return;
      holders.set(holder, [bytes, waiting]);
      held.bytes += bytes - oldBytes;
      held.waiting += waiting - oldWaiting;
      ask({ op: 'hold', ...held });
    },
    memory: () => held.bytes,
    exitOutOfMemory() {
      ask({ op: 'out-of-memory' });
      ended();
    },
    countProcesses: (processes) => ask({ op: 'count', processes }),
    resize: (name, limits, slice) => ask({ op: 'resize', name, limits, slice }),
    usage: () => (state.at < state.usage.from ? state.usage.before : state.usage.latest),
    onSystemOom(handler) {
      state.onSystemOom = handler;
    },
  };
}

function createProcessor(state: ProcessState, ask: Ask): Pick<Resources, 'compute' | 'spend'> {
  // Jobs have their own IDs, because ports and PIDs derive from `state.nextId` and must not depend on load.
  let nextId = 0;
  /** Work that completed instantly, and that the clock hadn't caught up with by `aheadAt`. */
  let [ahead, aheadAt] = [0, 0];
  let [unreported, reportedAt] = [0, 0];
  const cores = (): number => (state.cpu.limit ?? Infinity) / 1_000;
  const spend = (work: Micros): void => {
    unreported += bounded(work);
    const enough = state.at - reportedAt < REPORT_INTERVAL ? REPORT_THRESHOLD : MILLISECOND;
    if (unreported < Math.min(enough, (cores() * CPU_PERIOD) / 4)) return;
    ask({ op: 'spend', work: unreported });
    [unreported, reportedAt] = [0, state.at];
  };
  const fitsTimeSlice = (work: Micros, threads: number): boolean => {
    if (work > TIME_SLICE || state.cpu.isShort || state.computing.size > 0) return false;
    ahead = Math.max(0, ahead - (state.at - aheadAt) * Math.min(threads, cores()));
    aheadAt = state.at;
    return ahead + work <= Math.min(TIME_SLICE * threads, (cores() * CPU_PERIOD) / 2);
  };
  return {
    spend,
    compute(wanted, most, done) {
      const [work, threads] = [bounded(wanted), most === undefined ? undefined : Math.max(1, bounded(most))];
      if (fitsTimeSlice(work, Math.min(threads ?? 1, CORES))) {
        ahead += work;
        spend(work);
        done(NO_DELAY);
        return () => {};
      }
      const id = nextId++;
      const finish = (delay: CpuDelay): void => {
        // The threads were busy, so the wait doesn't refill the time slice.
        aheadAt = state.at;
        done(delay);
      };
      state.computing.set(id, { done: finish, cause: state.cause });
      ask({ op: 'compute', id, work, threads });
      return () => {
        if (state.computing.delete(id)) ask({ op: 'cancel', id });
      };
    },
  };
}

/** Processes see the changes only after LOOKAHEAD, so the order in which they run within a window doesn't matter. */
export function changeUsage(mirror: UsageMirror, changes: UsageChanges, at: Micros): void {
  assert(at >= mirror.from, 'usage counters are replaced while processes can still read them');
  const latest = new Map(mirror.latest);
  for (const [name, usage] of changes) {
    if (usage === null) latest.delete(name);
    else latest.set(name, usage);
  }
  mirror.before = mirror.latest;
  mirror.latest = latest;
  mirror.from = at + LOOKAHEAD;
}
