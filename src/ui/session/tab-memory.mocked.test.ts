import { afterEach, beforeEach, expect, it, vi } from 'vitest';

let closePage: () => void;

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal('sessionStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  vi.stubGlobal('addEventListener', (_: string, listener: () => void) => (closePage = listener));
});
afterEach(() => void vi.unstubAllGlobals());

function loadPage() {
  vi.resetModules();
  return import('./tab-memory.ts');
}

it('lowers the limit after a crash, for as long as the tab lives', async () => {
  (await loadPage()).noteUsage(9e8);
  const reloaded = await loadPage();
  reloaded.noteUsage(1e8);
  expect(reloaded.tabLimit()).toEqual({ bytes: 9e8, source: 'crash' });
  closePage();
  expect((await loadPage()).tabLimit()).toEqual({ bytes: 9e8, source: 'crash' });
});

it('keeps the limit after an ordinary reload, or a crash with a small run', async () => {
  (await loadPage()).noteUsage(9e8);
  closePage();
  (await loadPage()).noteUsage(1e8);
  expect((await loadPage()).tabLimit()).toEqual({ bytes: 4e9, source: 'assumed' });
});

it('keeps the limit after the browser has discarded the tab, and after the next reload', async () => {
  (await loadPage()).noteUsage(9e8);
  vi.stubGlobal('document', { wasDiscarded: true });
  expect((await loadPage()).tabLimit().source).toBe('assumed');
  closePage();
  vi.stubGlobal('document', { wasDiscarded: false });
  expect((await loadPage()).tabLimit().source).toBe('assumed');
});
