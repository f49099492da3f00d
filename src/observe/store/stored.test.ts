import { expect, it } from 'vitest';
import { parseObject } from './stored.ts';

it('parses a value once for all readers, and again under a key of another kind', () => {
  const value = '{"metadata":{"name":"a"}}';
  const pod = parseObject(value, '/registry/pods/default/a');
  expect(parseObject(value, '/registry/pods/default/a')).toBe(pod);
  expect([pod.kind, parseObject(value, '/registry/secrets/default/a').kind]).toEqual(['Pod', 'Secret']);
});
