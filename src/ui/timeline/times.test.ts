import { describe, expect, it } from 'vitest';
import { duration, instant, thousands } from '../../observe/selectors/time-text.ts';
import { scaleOf } from './timeline-lanes.ts';

describe('times', () => {
  it('have the format of a clock', () => {
    expect(instant(134_350_999)).toBe('2:14.350');
    expect(duration(3_667_000_000)).toBe('1:01:07');
    expect(thousands(1_284_000)).toBe('1,284,000');
  });
  it('leave room for the future on the axis', () => {
    expect(scaleOf(0).end).toBe(60_000_000);
    expect(scaleOf(134_000_000).end).toBe(180_000_000);
  });
});
