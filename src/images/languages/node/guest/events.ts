import { nodeError } from './host.ts';
import { inspect } from './inspect.ts';
import { checkFunction } from './values.ts';

type EventName = string | symbol;
export type Listener = (...args: never[]) => unknown;

interface Entry {
  readonly listener: Listener;
  readonly isOnce: boolean;
}

/** Outside the objects, so that a program can mix the methods into a function or an older class. */
const tables = new WeakMap<object, Map<EventName, readonly Entry[]>>();
const maxima = new WeakMap<object, number>();

const entriesOf = (emitter: object, name: EventName): readonly Entry[] => tables.get(emitter)?.get(name) ?? [];

function store(emitter: object, name: EventName, entries: readonly Entry[]): void {
  const table = tables.get(emitter) ?? new Map<EventName, readonly Entry[]>();
  tables.set(emitter, table);
  if (entries.length === 0) table.delete(name);
  else table.set(name, entries);
}

function add(emitter: EventEmitter, name: EventName, entry: Entry, isFirst: boolean): void {
  checkFunction('listener', entry.listener);
  if (entriesOf(emitter, 'newListener').length > 0) emitter.emit('newListener', name, entry.listener);
  store(emitter, name, isFirst ? [entry, ...entriesOf(emitter, name)] : [...entriesOf(emitter, name), entry]);
}

function remove(emitter: EventEmitter, name: EventName, entry: Entry | undefined): void {
  const entries = entriesOf(emitter, name);
  if (entry === undefined || !entries.includes(entry)) return;
  const others = entries.filter((other) => other !== entry);
  store(emitter, name, others);
  if (entriesOf(emitter, 'removeListener').length > 0) emitter.emit('removeListener', name, entry.listener);
}

export class EventEmitter {
  static defaultMaxListeners = 10;

  on(name: EventName, listener: Listener): this {
    add(this, name, { listener, isOnce: false }, false);
    return this;
  }

  addListener(name: EventName, listener: Listener): this {
    return this.on(name, listener);
  }

  once(name: EventName, listener: Listener): this {
    add(this, name, { listener, isOnce: true }, false);
    return this;
  }

  prependListener(name: EventName, listener: Listener): this {
    add(this, name, { listener, isOnce: false }, true);
    return this;
  }

  prependOnceListener(name: EventName, listener: Listener): this {
    add(this, name, { listener, isOnce: true }, true);
    return this;
  }

  off(name: EventName, listener: Listener): this {
    const entry = entriesOf(this, name).findLast((one) => one.listener === listener);
    remove(this, name, entry);
    return this;
  }

  removeListener(name: EventName, listener: Listener): this {
    return this.off(name, listener);
  }

  removeAllListeners(name?: EventName): this {
    for (const one of name === undefined ? this.eventNames() : [name])
      for (const entry of entriesOf(this, one).toReversed()) remove(this, one, entry);
    return this;
  }

  emit(name: EventName, ...args: readonly unknown[]): boolean {
    const entries = entriesOf(this, name);
    if (entries.length === 0 && name === 'error') {
      const [error] = args;
      if (error instanceof Error) throw error;
      throw nodeError(Error, 'ERR_UNHANDLED_ERROR', `Unhandled error. (${inspect(error)})`);
    }
    for (const entry of entries) {
      if (entry.isOnce) remove(this, name, entry);
      Reflect.apply(entry.listener, this, args);
    }
    return entries.length > 0;
  }

  listeners(name: EventName): Listener[] {
    return entriesOf(this, name).map(({ listener }) => listener);
  }

  listenerCount(name: EventName): number {
    return entriesOf(this, name).length;
  }

  eventNames(): EventName[] {
    return [...(tables.get(this)?.keys() ?? [])];
  }

  setMaxListeners(count: number): this {
    maxima.set(this, count);
    return this;
  }

  getMaxListeners(): number {
    return maxima.get(this) ?? EventEmitter.defaultMaxListeners;
  }
}
