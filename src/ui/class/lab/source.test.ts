import { expect, it } from 'vitest';
import { seal } from '../../../lib/sealed-text.ts';
import { sourceOfLink } from './source.ts';

it("reads a lab's source from a link", () => {
  expect(sourceOfLink(`index.html#assignment=${seal('{}')}`)).toEqual({ kind: 'assignment', source: '{}' });
  expect(sourceOfLink(`#lesson-text=${seal('a')}`)).toEqual({ kind: 'text', source: 'a' });
  expect(sourceOfLink('#lesson=probes ')).toEqual({ kind: 'name', source: 'probes' });
  expect(() => sourceOfLink('#lesson=probes&seed=2')).toThrow('own seed');
  expect(() => sourceOfLink('#assignment=abc')).toThrow('incomplete');
  expect(() => sourceOfLink('#exam=ckad')).toThrow("doesn't name");
});
