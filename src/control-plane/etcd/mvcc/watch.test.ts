import { expect, it } from 'vitest';
import { FROM_KEY, Store } from './store.ts';
import { isInRange, WatchHub } from './watch.ts';

it('tells a range watcher about exactly its keys, wherever the range starts and ends', () => {
  const keys = ['/', '/a', '/a/', '/a/b', '/a/b/c', '/a/c', '/a0', '/b/a', 'a'];
  const ranges = keys.flatMap((key) => [...keys, FROM_KEY].map((rangeEnd) => ({ key, rangeEnd })));
  const store = new Store();
  const hub = new WatchHub(store);
  const heard = ranges.map((range) => {
    const seen: string[] = [];
    hub.watch(range, (delivery) => {
      if (delivery.kind === 'events') seen.push(...delivery.events.map(({ kv }) => kv.key));
    });
    return seen;
  });
  for (const key of keys) hub.notify(store.write(undefined, (txn) => txn.put(key, 'value', undefined)));
  expect(heard).toEqual(ranges.map((range) => keys.filter((key) => isInRange(key, range))));
});
