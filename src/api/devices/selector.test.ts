import { expect, it } from 'vitest';
import { compileSelector, matchesDevice } from './selector.ts';
import type { Device } from '../types.gen.ts';

const GPU: Device = {
  name: 'gpu-0',
  attributes: {
    model: { string: 'A100' },
    index: { int: 3 },
    shared: { bool: false },
    driverVersion: { version: '1.10.0-rc.2' },
    'other.example.com/zone': { string: 'a' },
  },
  capacity: { memory: { value: '40Gi' } },
};

const DOMAIN = 'device.attributes["gpu.example.com"]';

it.each([
  ["device.driver == 'gpu.example.com'", true],
  [`${DOMAIN}.model.startsWith("A") && ${DOMAIN}.index in [1, 2, 3]`, true],
  [`${DOMAIN}["model"].lowerAscii().matches("^a[0-9]+$")`, true],
  [`!${DOMAIN}.shared`, true],
  [`${DOMAIN}.index * 2 - 7 % 4 == 3`, true],
  [`${DOMAIN}.index > 2 ? "yes" == 'no' : true`, false],
  [`${DOMAIN}.driverVersion.isLessThan(semver("1.10.0"))`, true],
  [`${DOMAIN}.driverVersion.compareTo(semver("1.9.9")) > 0`, true],
  ['device.attributes["other.example.com"].zone == "a"', true],
  ['device.capacity["gpu.example.com"].memory.compareTo(quantity("40960Mi")) == 0', true],
  ['device.capacity["gpu.example.com"].memory.isGreaterThan(quantity("40Gi"))', false],
  [`cel.bind(gpu, ${DOMAIN}, gpu.model == "A100" && !gpu.shared)`, true],
  [`["B", "A100"].exists(name, name == ${DOMAIN}.model)`, true],
  [`has(${DOMAIN}.missing) || has(device.attributes["unknown.example.com"].a)`, false],
  // One side can decide alone.
  [`${DOMAIN}.missing == 1 || true`, true],
  [`${DOMAIN}.missing == 1`, 'no such key: missing'],
  [`${DOMAIN}.model > 1`, 'no such overload'],
  [`1 / (${DOMAIN}.index - 3) == 1`, 'division by zero'],
])('%s', (expression, expected) => {
  expect(matchesDevice(expression, 'gpu.example.com', GPU)).toBe(expected);
});

it.each([
  [
    'device.model == "a"',
    `compilation failed: ERROR: <input>:1:7: undefined field 'model'\n | device.model == "a"\n | ......^`,
  ],
  [
    'true &&\n gpu',
    "compilation failed: ERROR: <input>:2:2: undeclared reference to 'gpu' (in container '')\n |  gpu\n | .^",
  ],
  ['device.driver', 'must evaluate to bool or the unknown type, not string'],
  ['1 + ', expect.stringMatching(/^compilation failed: ERROR: <input>:1:5: Syntax error: mismatched input '<EOF>'/)],
])('refuses %s', (expression, problem) => {
  expect(compileSelector(expression)).toEqual({ problem });
});
