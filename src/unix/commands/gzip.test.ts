import { gzipSync } from 'fflate';
import { expect, it, onTestFinished, vi } from 'vitest';
import { bytesToText, textToBytes } from '../../lib/byte-text.ts';
import { gzipText } from './gzip.ts';

it.each([0, 100, 3_000, 50_000])('compresses %i numbers as fflate does, but without Math.log', (length) => {
  const text = Array.from({ length }, (_, i) => i * i).join();
  const expected = bytesToText(gzipSync(textToBytes(text), { mtime: 0 }));
  const log = vi.spyOn(Math, 'log');
  onTestFinished(() => log.mockRestore());
  expect(gzipText(text)).toBe(expected);
  expect(log).not.toHaveBeenCalled();
});
