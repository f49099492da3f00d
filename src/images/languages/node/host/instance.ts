// One WebAssembly instance of QuickJS. It has no clock, time zone, environment or output of the browser, and it counts its steps.
import { QuickJSFFI } from '@jitl/quickjs-wasmfile-release-sync/ffi';
import { inflateSync } from 'fflate';
import {
  newQuickJSWASMModuleFromVariant,
  type JSContextPointerPointer,
  type QuickJSContext,
} from 'quickjs-emscripten-core';
import { decodeBase64 } from '../../../../lib/base64.ts';
import { MAX_HEAP, MAX_STACK } from '../limits.ts';

// The memory has static data, then the stack, then the heap. scripts/plugins/node-guest.mjs checks that the binary is the one with these addresses.
const STATIC_END = 90_208;
const HEAP_START = 5_333_088;
/** The variable of sbrk(2) with the end of the heap. */
const HEAP_END_ADDRESS = 86_864;
/** The place of `host_promise_rejection_tracker` in a JSRuntime. The library has no function that sets it. */
const TRACKER_OFFSET = 160;
/** The place of `malloc_gc_threshold` in a JSRuntime. */
const GC_THRESHOLD_OFFSET = 108;
const PAGE = 65_536;
const MIN_PAGES = 256;
const MAX_PAGES = Math.ceil((HEAP_START + MAX_HEAP) / PAGE);
/** Room for QuickJS to report a stack overflow. A few of its recursions have no check and end here. */
const STACK_RESERVE = 16 * 1024;
/** The listener checks its limits after this many steps. */
const CHECK_INTERVAL = 100_000;

/** The engine cannot continue. */
export class EngineFailure extends Error {
  override readonly name = 'EngineFailure';
  readonly reason: 'memory' | 'stack' | 'crash';
  constructor(reason: 'memory' | 'stack' | 'crash') {
    super(reason);
    this.reason = reason;
  }
}

/** An exception of a listener ends the run. The guest cannot catch it. */
export interface InstanceListener {
  check(): void;
  /** Milliseconds since the Unix epoch. */
  now(): number;
  /** The promise and its reason are raw JSValues. */
  rejection(promise: bigint, reason: bigint, isHandled: boolean): void;
}

/** The whole state of the engine between two runs. */
export interface Snapshot {
  readonly data: Uint8Array;
  readonly heap: Uint8Array;
}

type Native = (...args: unknown[]) => unknown;
const isNative = (value: unknown): value is Native => typeof value === 'function';

let compiled: Promise<WebAssembly.Module> | undefined;

export class Instance {
  readonly #memory = new WebAssembly.Memory({ initial: MIN_PAGES, maximum: MAX_PAGES });
  readonly #listener: InstanceListener;
  #exports: WebAssembly.Exports = {};
  #grow: unknown;
  /** The steps at which the counter in the instance reaches zero. */
  #granted = 0;
  #failure: { readonly error: unknown } | undefined;
  /** Runs all promise jobs. The library's `executePendingJobs` reads a stale view if the memory grows meanwhile. */
  runJobs = (): void => {};
  /** QuickJS collects cycles before it creates the next object. */
  requestCollection = (): void => {};

  constructor(listener: InstanceListener) {
    this.#listener = listener;
    // Emscripten asks for more than it needs, and gives up near the maximum.
    const grow = this.#memory.grow.bind(this.#memory);
    this.#memory.grow = (pages) => grow(Math.min(pages, MAX_PAGES - this.size / PAGE));
  }

  async start(): Promise<QuickJSContext> {
    // In a chunk without imports, all kinds of workers share one copy of the binary.
    const { BINARY, loadEmscripten } = await import('virtual:quickjs');
    const module = await (compiled ??= WebAssembly.compile(inflateSync(decodeBase64(BINARY))));
    const emscripten = await loadEmscripten({
      wasmMemory: this.#memory,
      instantiateWasm: (imports, done) => {
        this.#exports = new WebAssembly.Instance(module, this.#imports(imports['a'] ?? {})).exports;
        const exports = this.#guarded(this.#exports);
        done({ exports });
        return exports;
      },
    });
    const quickjs = await newQuickJSWASMModuleFromVariant({
      type: 'sync',
      importFFI: async () => QuickJSFFI,
      importModuleLoader: async () => async () => emscripten,
    });
    const runtime = quickjs.newRuntime();
    runtime.setMaxStackSize(MAX_STACK);
    this.#global('stackFloor').value = HEAP_START - MAX_STACK - STACK_RESERVE;
    const [ffi, rt] = [quickjs.getFFI(), runtime['rt'].value];
    this.#view.setUint32(rt + TRACKER_OFFSET, this.#global('callback').value, true);
    const { ptr } = runtime['memory'].newMutablePointerArray<JSContextPointerPointer>(1).value;
    this.runJobs = () => {
      while (ffi.QTS_IsJobPending(rt) !== 0)
        ffi.QTS_FreeValuePointerRuntime(rt, ffi.QTS_ExecutePendingJob(rt, -1, ptr));
    };
    this.requestCollection = () => this.#view.setUint32(rt + GC_THRESHOLD_OFFSET, 0, true);
    return runtime.newContext();
  }

  /** Bytes of the WebAssembly memory. It never shrinks. */
  get size(): number {
    return this.#memory.buffer.byteLength;
  }

  get heapSize(): number {
    return this.#view.getUint32(HEAP_END_ADDRESS, true) - HEAP_START;
  }

  /** Steps of the present run. */
  get steps(): number {
    return this.#granted - this.#global('steps').value;
  }

  /** Adds steps for work of the host, or takes some back. */
  charge(steps: number): void {
    this.#granted += steps;
  }

  /** Runs calls into the engine. After an exception, the engine needs a snapshot. */
  run(action: () => void): void {
    this.#failure = undefined;
    this.#global('stackPointer').value = HEAP_START;
    this.#granted = this.#global('steps').value = CHECK_INTERVAL;
    this.guard(action);
    this.#rethrow();
  }

  /** Runs code of the host inside a run. Its exception ends the run, although the library catches it. */
  guard<T>(action: () => T): T {
    try {
      return action();
    } catch (error) {
      this.#failure ??= { error };
      throw this.#failure.error;
    }
  }

  writeValue(address: number, value: bigint): void {
    this.#view.setBigInt64(address, value, true);
  }

  save(): Snapshot {
    const bytes = new Uint8Array(this.#memory.buffer);
    return { data: bytes.slice(0, STATIC_END), heap: bytes.slice(HEAP_START, HEAP_START + this.heapSize) };
  }

  restore({ data, heap }: Snapshot): void {
    const end = HEAP_START + heap.length;
    if (end > this.size) this.#resize(end);
    const bytes = new Uint8Array(this.#memory.buffer);
    bytes.fill(0, end, HEAP_START + this.heapSize);
    bytes.set(data);
    bytes.set(heap, HEAP_START);
  }

  get #view(): DataView {
    return new DataView(this.#memory.buffer);
  }

  #global(name: string): WebAssembly.Global {
    const found = this.#exports[name];
    if (!(found instanceof WebAssembly.Global)) throw new Error(`QuickJS has no meter "${name}"`);
    return found;
  }

  #rethrow(): void {
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  #resize(bytes: number): boolean {
    if (bytes > MAX_PAGES * PAGE || !isNative(this.#grow) || this.#grow(bytes) !== true)
      throw new EngineFailure('memory');
    return true;
  }

  /** The library cleans up after a failure, but the heap is then in any state. These functions do nothing after one. */
  #guarded(exports: WebAssembly.Exports): WebAssembly.Exports {
    const guarded =
      (native: Native): Native =>
      (...args) => {
        if (this.#failure !== undefined) return 0;
        try {
          return native(...args);
        } catch (error) {
          this.#failure ??= { error: error instanceof WebAssembly.RuntimeError ? new EngineFailure('crash') : error };
          throw this.#failure.error;
        }
      };
    return Object.fromEntries(Object.entries(exports).map(([name, one]) => [name, isNative(one) ? guarded(one) : one]));
  }

  /** Emscripten's imports have names of one letter. Only the memory and the library's callbacks remain. */
  #imports(original: WebAssembly.ModuleImports): WebAssembly.Imports {
    const fail = (reason: 'stack' | 'crash') => (): never => {
      throw new EngineFailure(reason);
    };
    const callback =
      (native: unknown): Native =>
      (...args) => {
        const result = isNative(native) ? native(...args) : 0;
        this.#rethrow();
        return result;
      };
    const nothing = (): number => 0;
    this.#grow = original['k'];
    const a = {
      ...Object.fromEntries([...'bqr'].map((name) => [name, fail('crash')])),
      // Without localtime(3) and tzset(3), the offset from UTC stays zero.
      ...Object.fromEntries([...'cdefijlno'].map((name) => [name, nothing])),
      ...Object.fromEntries([...'ghst'].map((name) => [name, callback(original[name])])),
      a: this.#memory,
      k: (bytes: number) => this.#resize(bytes >>> 0),
      m: (_time: bigint, fields: number) => new Uint8Array(this.#memory.buffer).fill(0, fields, fields + 40),
      p: () => this.#listener.now(),
    };
    const meter = {
      exhausted: () => {
        this.#granted = this.steps + CHECK_INTERVAL;
        this.#global('steps').value = CHECK_INTERVAL;
        this.#listener.check();
      },
      overflow: fail('stack'),
      callback: (_context: number, promise: bigint, reason: bigint, isHandled: number) =>
        this.#listener.rejection(promise, reason, isHandled !== 0),
    };
    return { a, meter };
  }
}
