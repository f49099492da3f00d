import { MEBIBYTE } from '../../../lib/limits.ts';

/** A step is one turn of a loop inside QuickJS, such as one instruction of its bytecode. A simulated core does this many in a microsecond. */
export const STEPS_PER_MICROSECOND = 20;
/** Steps of one task of the event loop, with its promise jobs. They take about a real second, and a worker has ten to answer. */
export const MAX_TURN_STEPS = 200_000_000;
/** Immediates and timers of at most 1 ms of which each starts the next. */
export const MAX_SPINS = 30_000;
export const MAX_TIMERS = 10_000;
export const MAX_WAITING_EVENTS = 100_000;
/** Bytes of QuickJS's stack. They include an estimate of the frames on the browser's stack, which has 500 KiB in Chromium's workers. */
export const MAX_STACK = 384 * 1024;
export const MAX_HEAP = 256 * MEBIBYTE;
/** The heaps of all processes of a machine. Each counts in whole mebibytes. */
export const MAX_MACHINE_HEAP = 384 * MEBIBYTE;
