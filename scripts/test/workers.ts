import { availableParallelism, totalmem } from 'node:os';

const GB = 1024 ** 3;
const cores = availableParallelism();
/** A container's limit counts too. Without one, Node reports nothing, zero or a huge number. */
const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);

const fitting = (wanted: number, bytesEach: number): number =>
  Math.max(1, Math.min(wanted, Math.floor(memory / bytesEach)));

/** Each process compiles the engine again, so there are no more of them than cores. */
export const UNIT_WORKERS = fitting(cores, 1.5 * GB);

/** A page keeps up to two cores busy, but it waits often enough for two pages to share them. */
export const BROWSER_WORKERS = fitting(Math.floor(cores / 2) + 1, 3 * GB);
