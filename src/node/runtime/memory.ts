// The memory that a container uses from the moment it starts.
import type { ImageFamily } from '../../oci/image.ts';
import type { Disk } from '../../sim/env.ts';
import type { MountPoint } from '../../unix/file-system.ts';
import { findMounted, spaceOf } from '../../unix/mounted.ts';
import { runcError } from './cri-error.ts';
import { fileName } from './start-checks.ts';

const MIB = 1024 * 1024;
/** Footprints are estimates, so a server is killed only when its limit is below this share of one. */
const MIN_SHARE = 0.25;

/** runc needs memory in the cgroup before the program starts. `available` is in bytes. */
export function initMemoryProblem(available = Infinity): string | undefined {
  return available < MIB ? runcError('container init was OOM-killed (memory limit too low?)') : undefined;
}

/** The program that a command line ends up running, since an entrypoint script replaces itself with its arguments. */
export const programOf = (words: readonly string[]): string =>
  fileName(words.find((word) => !word.endsWith('entrypoint.sh')) ?? '');

/** In bytes. The kernel kills the container if the result exceeds the limit. */
export function idleMemory(
  { usage = {}, config }: Omit<ImageFamily, 'tags'>,
  argv: readonly string[],
  limit = Infinity,
): number {
  const footprint = (usage.memory ?? 1) * MIB;
  // A script or client in a database's image doesn't need the server's memory.
  const program = programOf(argv);
  const runsServer =
    program.startsWith('-') || program === programOf([...(config.entrypoint ?? []), ...(config.cmd ?? [])]);
  if (runsServer && (usage.exact === true || limit < footprint * MIN_SHARE)) return footprint;
  return usage.adapts === true || footprint >= limit ? Math.min(footprint, Math.floor(limit * 0.8)) : footprint;
}

/** Files in an in-memory emptyDir outlive their writer and still count against the Pod's limit. Returns the bytes that this container loses to them. */
export function inheritedMemory(disk: Disk, mounts: readonly MountPoint[], limit?: number, podLimit?: number): number {
  if (limit === undefined || podLimit === undefined) return 0;
  const used = new Map<string, number>();
  for (const { hostPath, readonly } of mounts) {
    const mounted = readonly ? undefined : findMounted(disk, hostPath);
    if (mounted?.type === 'tmpfs') used.set(mounted.root, spaceOf(disk, mounted).used);
  }
  const total = [...used.values()].reduce((sum, bytes) => sum + bytes, 0);
  return Math.max(0, total - Math.max(0, podLimit - limit));
}
