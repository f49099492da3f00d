import { klogLine } from '../../lib/klog.ts';
import { SECOND } from '../../sim/env.ts';
import { parseInterval } from '../../unix/commands/interval.ts';
import type { Command, CommandTable } from '../../unix/task.ts';
import type { ImageFamily } from '../../oci/image.ts';
import { flag } from '../common/server.ts';

/** The documentation's examples for processor limits use it. */
export const vishStress: ImageFamily = {
  repository: 'docker.io/vish/stress',
  program: 'vish-stress',
  config: { entrypoint: ['/stress'] },
  tags: { versions: '1.0.0', variants: [{ layers: [1_500_000] }] },
};

const UNITS: Readonly<Record<string, number>> = { '': 1, Ki: 1024, Mi: 1024 * 1024, Gi: 1024 * 1024 * 1024 };

/** `-cpus 2 -mem-total 150Mi -mem-alloc-size 10Mi -mem-alloc-sleep 1s` */
const run: Command = async (task) => {
  const log = (line: number, text: string): Promise<void> =>
    task.printError(klogLine('I', task.env.now(), task.pid, `main.go:${line}`, text));
  const total = flag(task, 'mem-total', '0');
  const size = flag(task, 'mem-alloc-size', '4Ki');
  const pause = flag(task, 'mem-alloc-sleep', '1ms');
  await log(26, `Allocating "${total}" memory, in "${size}" chunks, with a ${pause} sleep between allocations`);
  const cpus = Number(flag(task, 'cpus', '0'));
  for (let i = 0; i < cpus; i++) await log(39, 'Spawning a thread to consume CPU');
  if (cpus > 0) task.compute(cpus);
  const [wanted, chunk] = [bytesOf(total), Math.max(1, bytesOf(size))];
  const wait = pause.endsWith('ms') ? parseInt(pause, 10) * 1_000 : (parseInterval(pause) ?? 0);
  // Small chunks come in groups, so that a large total takes few steps.
  const group = Math.max(1, Math.ceil(SECOND / 10 / Math.max(1, wait)));
  for (let done = 0; done < wanted;) {
    done = Math.min(wanted, done + group * chunk);
    task.memory(done);
    await task.sleep(group * wait);
  }
  await log(29, `Allocated "${total}" memory`);
  return task.forever();
};

function bytesOf(text: string): number {
  const [, digits = '0', unit = ''] = /^(\d+)(Ki|Mi|Gi)?$/.exec(text) ?? [];
  return Number(digits) * (UNITS[unit] ?? 1);
}

export const VISH_STRESS_COMMANDS: CommandTable = { '/stress': run };
