import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { writeBlockYaml, writtenValue } from './block.ts';

const POD = {
  kind: 'Pod',
  metadata: { name: 'x', annotations: { address: '10.0.0.11:6443', port: '6443', no: 'yes', empty: '' }, labels: {} },
  spec: {
    containers: [
      {
        command: ['x', '--a=b:c', '--d=["e"]', '# f', 'g: h', '127.0.0.1', '2026-01-01', '1:30'],
        resources: { cpu: '100m' },
      },
      { args: [], priority: 2000001000, host: true, nothing: null },
    ],
    lists: [[1, 2], ['a']],
  },
};

it('writes what a YAML parser reads', () => {
  expect(parse(writeBlockYaml(POD))).toEqual(POD);
});

it('remembers the value with the order that a parser returns', () => {
  const text = writeBlockYaml(POD);
  expect(JSON.stringify(writtenValue(text))).toBe(JSON.stringify(parse(text)));
});
