import { afterEach, expect, test, vi } from 'vitest';
import { continueDraft, earlierDrafts, keepDraft, readDraft } from './draft.ts';

afterEach(() => void vi.unstubAllGlobals());

function storage(items: Record<string, string>, maxLength = Infinity): Record<string, string> {
  const setItem = (key: string, text: string): void => {
    if (text.length > maxLength) throw new Error('full');
    items[key] = text;
  };
  vi.stubGlobal('localStorage', { getItem: (key: string) => items[key], setItem });
  return items;
}

test("typing continues the draft, and sets another tab's draft aside", () => {
  const items = storage({ 'kubarium.lesson-draft': 'first', 'kubarium.lesson-drafts-1': '["oldest"]' });
  expect(continueDraft()).toBe('first');
  keepDraft('first, edited');
  expect(earlierDrafts()).toEqual(['oldest']);
  items['kubarium.lesson-draft'] = 'of another tab';
  keepDraft('first, finished');
  expect([readDraft(), earlierDrafts()]).toEqual(['first, finished', ['of another tab', 'oldest']]);
});

test("a full storage keeps another tab's draft, and says that this one isn't stored", () => {
  const items = storage({ 'kubarium.lesson-draft': 'of another tab' }, 10);
  expect(keepDraft('mine')).toBe(false);
  expect([readDraft(), items['kubarium.lesson-draft']]).toEqual(['mine', 'of another tab']);
});
