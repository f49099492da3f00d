import { afterEach, expect, it, vi } from 'vitest';
import { recall, remember, setBackup } from './remembered.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  setBackup(undefined);
});

it('uses the backup when localStorage is full or forbidden', () => {
  setBackup(new Map<string, string>());
  const entries = new Map([['kubarium.points', 'old']]);
  const setItem = (): never => {
    throw new DOMException('', 'QuotaExceededError');
  };
  vi.stubGlobal('localStorage', {
    getItem: entries.get.bind(entries),
    removeItem: entries.delete.bind(entries),
    setItem,
  });
  remember('points', 'new');
  expect(recall('points')).toBe('new');
  vi.unstubAllGlobals();
  remember('points', 'newer');
  expect(recall('points')).toBe('newer');
});
