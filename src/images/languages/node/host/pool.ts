// A browser allows only about a hundred WebAssembly memories. So the processes of a thread share a few engines, and the others wait as
// snapshots. The choice of an engine changes nothing that a process can observe.
import { MEBIBYTE } from '../../../../lib/limits.ts';
import { Engine } from './engine.ts';
import type { Snapshot } from './instance.ts';

const MAX_ENGINES = 3;
/** A new engine replaces one with a larger memory when its process leaves it. */
const LARGE = 48 * MEBIBYTE;

/** The state of a process. It refers to nothing of its run, so the pool keeps no closed run alive. */
export interface Heap {
  snapshot?: Snapshot | undefined;
}

/** The engines and the heaps in them. The first one has been unused for the longest time. */
const engines = new Map<Engine, Heap | undefined>();
const retiring = new WeakSet<Engine>();
let prepared: Promise<void> = Promise.resolve();

const engineWith = (heap: Heap | undefined): Engine | undefined => [...engines].find(([, held]) => held === heap)?.[0];

/** Makes sure that there is an engine for a new process. */
export function prepareEngine(): Promise<void> {
  return (prepared = prepared.then(async () => {
    if (engines.size < MAX_ENGINES && engineWith(undefined) === undefined)
      engines.set(await Engine.create(), undefined);
  }));
}

/** An engine that holds this heap. It holds it until the next call. */
export function engineFor(heap: Heap): Engine {
  const [oldest] = engines.keys();
  const engine = engineWith(heap) ?? engineWith(undefined) ?? oldest;
  if (engine === undefined) throw new Error('no engine is prepared');
  if (engines.get(engine) !== heap) {
    moveOut(engine);
    if ((heap.snapshot?.heap.length ?? 0) < LARGE / 2) retireIfLarge(engine);
    engine.instance.restore(heap.snapshot ?? engine.fresh);
    heap.snapshot = undefined;
  }
  engines.delete(engine);
  engines.set(engine, heap);
  return engine;
}

export function freeHeap(heap: Heap): void {
  heap.snapshot = undefined;
  const engine = engineWith(heap);
  if (engine === undefined) return;
  engines.set(engine, undefined);
  retireIfLarge(engine);
}

/** The process of a killed container or a closed run gets no last turn. */
const abandoned = new FinalizationRegistry(freeHeap);

/** The heap lasts until `freeHeap`, and at most as long as its owner. */
export function newHeap(owner: object): Heap {
  const heap = {};
  abandoned.register(owner, heap);
  return heap;
}

function moveOut(engine: Engine): void {
  const heap = engines.get(engine);
  if (heap !== undefined) heap.snapshot = engine.instance.save();
}

function retireIfLarge(engine: Engine): void {
  if (engine.instance.size <= LARGE || retiring.has(engine)) return;
  retiring.add(engine);
  const replace = async (): Promise<void> => {
    engines.set(await Engine.create(), undefined);
    moveOut(engine);
    engines.delete(engine);
  };
  // If the browser has no room for a new engine, the large one stays.
  prepared = prepared.then(replace).catch(() => {});
}
