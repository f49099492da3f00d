import { expect, test } from 'vitest';
import { chooseEntries, MAX_DRILL_ENTRIES } from './entries.ts';

const plan = (name: string, service: string, url = `http://${name}/`, resolve = '') => ({
  name,
  services: [service],
  visits: [{ url, resolve }],
});

test('a Service with many ports does not displace another one', () => {
  const ports = Array.from({ length: MAX_DRILL_ENTRIES }, (_, i) => plan(`port-${i + 1}`, 'a'));
  expect(chooseEntries([...ports, plan('last', 'b')]).filter((one) => 'reason' in one)).toEqual([
    { name: 'port-100', reason: 'A drill tests at most 100 targets. Drill the application in parts.' },
  ]);
});

test('a canary shares an entry, and another way to the same host gets its own URL', () => {
  const url = 'http://shop/';
  const found = [plan('main', 'a', url), plan('canary', 'b', url), plan('route', 'a', url, 'shop:80:10.0.0.1')];
  expect(chooseEntries(found)).toMatchObject([
    { name: 'main and canary', services: ['a', 'b'], visits: [{ url }] },
    { name: 'route', visits: [{ url: 'http://shop/?entry=2' }] },
  ]);
});
