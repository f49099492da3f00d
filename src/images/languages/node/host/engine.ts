// QuickJS with the guest's code. The guest gets the functions of `Native` (guest/host.ts), and no object of the host.
import type { QuickJSContext, QuickJSHandle, VmCallResult } from 'quickjs-emscripten-core';
import { GUEST } from 'virtual:node-guest';
import { checkLength } from '../../../../lib/limits.ts';
import { decode, encode } from './encodings.ts';
import { EngineFailure, Instance, type Snapshot } from './instance.ts';

/** The process that an engine runs for one turn. An exception of these functions ends the turn. */
export interface EngineUser {
  /** Answers a call of the guest. Both texts are JSON. */
  call(request: string): string;
  /** Milliseconds since the Unix epoch. */
  now(): number;
  /** Throws if a limit is exceeded. */
  check(): void;
}

const NO_USER: EngineUser = { call: () => '{}', now: () => 0, check: () => {} };

/** Steps for a call of the host, and for each character or byte in it. They bound the host's work for one turn. */
const CALL_STEPS = 500;
const BYTE_STEPS = 4;

/** Loads the guest's files. They import each other by relative paths. */
const BOOT = `(native) => {
  const loaded = new Map();
  native.require = (path) => {
    if (loaded.has(path)) return loaded.get(path);
    const exports = {};
    const require = (relative) => {
      const parts = path.split('/').slice(0, -1);
      for (const part of relative.slice(0, -3).split('/')) part === '..' ? parts.pop() : part === '.' || parts.push(part);
      return native.require(parts.join('/'));
    };
    native.compileGuest(path)(exports, require, native);
    loaded.set(path, exports);
    return exports;
  };
  return native.require('main');
}`;

export const MODULES: readonly string[] = [...GUEST.keys()]
  .filter((path) => path.startsWith('modules/'))
  .map((path) => path.slice('modules/'.length).replace(/^kubarium\//, 'kubarium:'));

type Result = VmCallResult<QuickJSHandle>;

/**
 * All engines start with the same steps, so the library's handles have the same addresses in each. Later handles last for one turn only.
 * Therefore, each engine can continue the snapshot of another.
 */
export class Engine {
  readonly instance: Instance;
  /** The state after the guest's start, before any program. */
  readonly fresh: Snapshot;
  readonly #context: QuickJSContext;
  readonly #main: QuickJSHandle;
  /** Two JSValues that the rejection tracker overwrites. */
  readonly #scratch: readonly [QuickJSHandle, QuickJSHandle];
  #user = NO_USER;

  static async create(): Promise<Engine> {
    let engine: Engine | undefined = undefined;
    const instance = new Instance({
      check: () => engine && engine.#user.check(),
      now: () => (engine === undefined ? 0 : engine.#now()),
      rejection: (...values) => engine && engine.#rejection(...values),
    });
    engine = new Engine(instance, await instance.start());
    return engine;
  }

  private constructor(instance: Instance, context: QuickJSContext) {
    this.instance = instance;
    this.#context = context;
    this.#scratch = [context.newNumber(0), context.newNumber(0)];
    const native = context.newObject();
    for (const [name, run] of Object.entries(this.#natives())) {
      const guarded = (...args: QuickJSHandle[]) => instance.guard(() => run(...args));
      context.setProp(native, name, context.newFunction(name, guarded));
    }
    const text = (result: Result) =>
      result.error === undefined ? result.value.consume(context.getString) : { error: result.error };
    context.runtime.setModuleLoader(
      (name) => text(this.#callGuest('moduleSource', name)),
      (base, name) => text(this.#callGuest('resolveImport', base, name)),
    );
    const boot = context.evalCode(BOOT, 'node:internal/boot', { type: 'global' }).unwrap();
    this.#main = context.callFunction(boot, context.undefined, native).unwrap();
    this.fresh = instance.save();
  }

  /** Runs one task of the event loop. */
  turn(user: EngineUser, message: string): void {
    this.#user = user;
    try {
      this.instance.run(() => {
        const result = this.#callGuest('turn', message);
        if (result.error !== undefined) throw new EngineFailure('crash');
        result.value.dispose();
        user.check();
      });
    } finally {
      this.#user = NO_USER;
    }
  }

  /** Frees the cycles that nothing refers to, between two turns. Returns its steps. */
  collectCycles(): number {
    this.instance.requestCollection();
    this.instance.run(() => this.#context.newObject().dispose());
    return this.instance.steps;
  }

  #callGuest(name: string, ...texts: readonly string[]): Result {
    const args = texts.map((text) => this.#context.newString(text));
    const result = this.#context.callMethod(this.#main, name, args);
    for (const handle of args) handle.dispose();
    return result;
  }

  /** Reading the clock is slow, so that a loop that waits for a time needs few real steps. */
  #now(): number {
    this.instance.charge(CALL_STEPS);
    return this.#user.now();
  }

  #rejection(promise: bigint, reason: bigint, isHandled: boolean): void {
    const context = this.#context;
    this.instance.writeValue(this.#scratch[0].value, promise);
    this.instance.writeValue(this.#scratch[1].value, reason);
    context.callMethod(this.#main, 'rejection', [...this.#scratch, isHandled ? context.true : context.false]).dispose();
  }

  #pay(length: number): void {
    this.instance.charge(CALL_STEPS + BYTE_STEPS * length);
    this.#user.check();
  }

  #read(handle: QuickJSHandle | undefined): string {
    const text = handle === undefined ? '' : this.#context.getString(handle);
    this.#pay(text.length);
    return text;
  }

  #write(text: string): QuickJSHandle {
    this.#pay(text.length);
    return this.#context.newString(text);
  }

  /** A program can replace the methods that make the buffer. */
  #bytesOf(buffer: QuickJSHandle): Uint8Array {
    try {
      return this.#context.getArrayBuffer(buffer).consume(({ value }) => value.slice());
    } catch {
      throw new EngineFailure('crash');
    }
  }

  #natives(): Record<string, (...args: QuickJSHandle[]) => QuickJSHandle | Result | undefined> {
    const context = this.#context;
    return {
      call: (request) => this.#write(this.#user.call(this.#read(request))),
      compileGuest: (path) => {
        const [name, before] = [this.#read(path), this.instance.steps];
        const source = `(function (exports, require, native) {'use strict';${GUEST.get(name)}\n})`;
        const result = context.evalCode(source, `node:internal/${name}`, { type: 'global' });
        // Real Node has compiled its own modules before it starts.
        this.instance.charge(before - this.instance.steps);
        return result;
      },
      evaluate: (source, name, type) =>
        context.evalCode(this.#read(source), this.#read(name), {
          type: this.#read(type) === 'module' ? 'module' : 'global',
        }),
      runJobs: () => void this.instance.runJobs(),
      promiseState: (promise = context.undefined) => {
        const [state, result] = [context.getPromiseState(promise), context.newObject()];
        if (state.type === 'pending' || (state.type === 'fulfilled' && state.notAPromise === true)) return result;
        const value = state.type === 'rejected' ? state.error : state.value;
        context.setProp(result, state.type, value);
        value.dispose();
        return result;
      },
      encode: (json, encoding) => {
        const text = String(JSON.parse(this.#read(json)));
        checkLength(text.length);
        return context.newArrayBuffer(encode(text, this.#read(encoding)).slice().buffer);
      },
      decode: (buffer = context.undefined, encoding) => {
        const bytes = this.#bytesOf(buffer);
        checkLength(bytes.length);
        this.#pay(bytes.length);
        return this.#write(JSON.stringify(decode(bytes, this.#read(encoding))));
      },
    };
  }
}
