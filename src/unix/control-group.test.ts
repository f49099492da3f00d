import { describe, expect, it } from 'vitest';
import { cpuWeight } from './control-group.ts';

describe('cpuWeight', () => {
  it('has the fixed points of runc', () => {
    expect([0, 1, 100, 1_000, 256_000, 999_000].map(cpuWeight)).toEqual([1, 1, 17, 100, 10_000, 10_000]);
  });

  it("equals runc's formula for each request up to 16 cores", () => {
    const requests = Array.from({ length: 15_997 }, (_, index) => index + 3);
    const byFormula = (request: number): number => {
      const bits = Math.log2(Math.floor((request * 1_024) / 1_000));
      return Math.ceil(Math.pow(10, (bits * bits + 125 * bits) / 612 - 7 / 34));
    };
    expect(requests.filter((request) => cpuWeight(request) !== byFormula(request))).toEqual([]);
  });
});
