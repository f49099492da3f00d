// Everything that a fault needs to change the world.
import type { Host } from './kernel/state.ts';
import type { Announcement } from './vocabulary.ts';

export type { Dial, Host, Process } from './kernel/state.ts';
export type { Scheduled } from './kernel/event-queue.ts';
export type { Interception, LinkFault, PacketHit } from './kernel/packets.ts';
export type { PacketRule, World } from './kernel/world.ts';

export { leakMemory } from './kernel/capacity/groups.ts';
export { findMemory } from './kernel/capacity/oom-killer.ts';
export { deliver, isPaused } from './kernel/delivery.ts';
export { corruptFile, putFile, setDiskFull } from './kernel/disk.ts';
export { addLinkFaults, addPacketRule, addSlowdown } from './kernel/disturb.ts';
export { addSkew, setPaused } from './kernel/host.ts';
export { ALL_PACKETS, slicesAt } from './kernel/packet-rules.ts';
export { powerOn } from './kernel/start.ts';
export { endPassive, kill, powerOff } from './kernel/stop.ts';
export { newCause } from './kernel/trace.ts';
export { createRandom } from './random.ts';

/** The kernel passes each `fault` input to these. They run between two windows, at `world.now`, so their changes take effect immediately. */
export interface Faults {
  /** Throws if the command can't be carried out now, so that it isn't recorded. It must not change anything. */
  check(command: string): void;
  /** Carries out a recorded command. Its target may have gone since `check`, and a replay doesn't check, so it must not throw for that. */
  run(command: string): void;
  /** Called after each window in which a process has ended. That window is closed, so it must not deliver events to processes. */
  review?(): void;
  hear?(announcement: Announcement): void;
  /** A program on the machine `by` has deleted another one. */
  machineDeleted?(name: string, by: Host): void;
}
