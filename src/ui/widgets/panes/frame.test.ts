import { describe, expect, test } from 'vitest';
import {
  frameOf,
  hasLanes,
  hasMapPreview,
  isStacked,
  parseChoice,
  phoneFrameOf,
  replacesMap,
  STRIP,
  withOpen,
  withSize,
  type Scene,
} from './frame.ts';

const NO_CHOICE = parseChoice(undefined);
const PROJECTOR = { width: 80, height: 45 };
const EXPLORE: Scene = { isWork: false, hasLesson: false, hasInspector: false, side: 'records', needsHeight: false };
const LESSON: Scene = { ...EXPLORE, isWork: true, hasLesson: true, side: undefined };
const opened = (frame: object) => Object.entries(frame).flatMap(([name, { open }]) => (open ? name : []));

describe('frameOf', () => {
  test.each([PROJECTOR, { width: 64, height: 48 }, { width: 96, height: 54 }])(
    'gives 60% of a window of $width × $height rem to the picture in Explore',
    (size) => {
      const frame = frameOf(size, NO_CHOICE, EXPLORE);
      const bars = 8;
      expect(size.height - bars - frame.timeline.taken - frame.dock.taken).toBeCloseTo(size.height * 0.6);
      expect(opened(frame)).toEqual(['timeline', 'dock', 'records']);
      expect(hasLanes(frame.timeline)).toBe(false);
    },
  );

  test.each([EXPLORE, LESSON])('leaves room for the picture and the terminal beside open charts', (scene) => {
    const { timeline, dock } = frameOf(PROJECTOR, NO_CHOICE, { ...scene, charts: 'on' });
    expect(timeline.taken).toBeGreaterThan(11);
    expect(dock.taken).toBeGreaterThanOrEqual(9);
    expect(timeline.taken + dock.taken).toBeLessThan(24);
  });

  test('keeps the lesson beside the inspector in Work, and gives the timeline no room', () => {
    const frame = frameOf(PROJECTOR, NO_CHOICE, { ...LESSON, hasInspector: true, side: 'editor' });
    expect(opened(frame)).toEqual(['lesson', 'inspector', 'dock', 'editor']);
    expect(frame.timeline.taken).toBe(0);
  });

  test('puts the inspector below the browser, so that the map keeps its width', () => {
    const alone = frameOf(PROJECTOR, NO_CHOICE, { ...EXPLORE, hasBrowser: true });
    const both = frameOf(PROJECTOR, NO_CHOICE, { ...EXPLORE, hasBrowser: true, hasInspector: true });
    expect([isStacked(alone), isStacked(both)]).toEqual([false, true]);
    expect(both.inspector.taken + both.browser.taken).toBe(alone.browser.taken);
    expect(both.records.size).toBe((PROJECTOR.width - both.browser.taken) / 2);
  });

  test('shows the browser in Present, where a collapsed inspector keeps its strip', () => {
    const frame = frameOf(PROJECTOR, { ...NO_CHOICE, alone: {} }, { ...EXPLORE, hasBrowser: true, hasInspector: true });
    expect(opened(frame)).toEqual(['browser', 'records']);
    expect(frame.inspector.taken).toBe(STRIP);
  });

  test("gives the browser the map's place where a lesson leaves no room for both", () => {
    const widths = [48, 64].map((width) => frameOf({ width, height: 48 }, NO_CHOICE, { ...LESSON, hasBrowser: true }));
    expect(widths.map(replacesMap)).toEqual([true, false]);
  });

  test('gives the map more height when it lies between a lesson and the browser', () => {
    const dockOf = (scene: Scene) => frameOf(PROJECTOR, NO_CHOICE, scene).dock.size;
    expect(dockOf({ ...LESSON, hasBrowser: true })).toBeLessThan(dockOf(LESSON) - 5);
    expect(dockOf({ ...LESSON, hasBrowser: true, side: 'editor' })).toBe(dockOf(LESSON));
  });

  test('takes no width from the editor for the browser', () => {
    const editing: Scene = { ...LESSON, side: 'editor' };
    const { browser, editor } = frameOf(PROJECTOR, NO_CHOICE, { ...editing, hasBrowser: true });
    expect(browser.isAboveDock).toBe(true);
    expect(editor).toEqual(frameOf(PROJECTOR, NO_CHOICE, editing).editor);
  });

  test('follows the settings that the first release stored', () => {
    const stored =
      '{"sizes":{"palette":12,"inspector":25,"timeline":3.25,"dock":15,"records":30},"open":{"palette":false,"inspector":true}}';
    const { inspector, timeline, dock, records } = frameOf(PROJECTOR, parseChoice(stored), {
      ...EXPLORE,
      hasInspector: true,
    });
    expect([inspector, timeline, dock, records].map(({ taken }) => taken)).toEqual([25, 3.25, 15, 30]);
    expect(hasLanes(timeline)).toBe(true);
  });

  test('keeps the sizes of Work and Explore apart, and limits them to the window', () => {
    const choice = withSize(withSize(NO_CHOICE, true, 'dock', 100), false, 'dock', 1);
    expect(frameOf(PROJECTOR, choice, LESSON).dock.size).toBe(PROJECTOR.height * 0.6);
    expect(frameOf(PROJECTOR, choice, EXPLORE).dock.size).toBe(6);
  });

  test('gives all room to the picture in Present, and restores the panels', () => {
    const before = withOpen(NO_CHOICE, false, 'timeline', false);
    const { timeline, dock } = frameOf(PROJECTOR, { ...before, alone: {} }, EXPLORE);
    expect(timeline.taken + dock.taken).toBe(0);
    const alone = withOpen({ ...before, alone: {} }, false, 'timeline', true);
    expect(frameOf(PROJECTOR, alone, EXPLORE).timeline.open).toBe(true);
    expect(frameOf(PROJECTOR, { ...alone, alone: undefined }, EXPLORE)).toEqual(frameOf(PROJECTOR, before, EXPLORE));
  });
});

test('a phone shows the panels of one tab', () => {
  const scene = { ...EXPLORE, hasInspector: true };
  const tabs = (['cluster', 'lesson', 'terminal', 'browser'] as const).map((tab) =>
    opened(phoneFrameOf(PROJECTOR, NO_CHOICE, scene, tab)),
  );
  expect(tabs).toEqual([['inspector'], ['lesson'], ['dock'], ['browser']]);
});

test('on a phone, the charts of an example give way to a cutaway until the user opens the timeline', () => {
  const phone = { width: 24, height: 41 };
  const scene = { ...EXPLORE, charts: 'on' };
  const inCutaway = { ...scene, hasTallPicture: true };
  const withTimeline = withOpen(NO_CHOICE, true, 'timeline', true);
  expect(opened(phoneFrameOf(phone, NO_CHOICE, scene, 'cluster'))).toEqual(['timeline']);
  expect(opened(phoneFrameOf(phone, NO_CHOICE, inCutaway, 'cluster'))).toEqual([]);
  expect(opened(phoneFrameOf(phone, withTimeline, inCutaway, 'cluster'))).toEqual(['timeline']);
});

test('a lesson on a phone keeps the map in view, unless the keyboard or the editor needs the room', () => {
  const phone = { width: 24, height: 41 };
  expect(hasMapPreview(phone, LESSON, 'terminal')).toBe(true);
  expect(hasMapPreview({ width: 40, height: 22 }, LESSON, 'lesson')).toBe(true);
  expect(hasMapPreview({ ...phone, height: 22 }, LESSON, 'terminal')).toBe(false);
  expect(hasMapPreview(phone, { ...LESSON, needsHeight: true }, 'terminal')).toBe(false);
  expect(hasMapPreview(phone, { ...LESSON, hidesCluster: true }, 'lesson')).toBe(false);
  expect(opened(phoneFrameOf(phone, NO_CHOICE, { ...LESSON, hasInspector: true }, 'lesson'))).toEqual([
    'lesson',
    'inspector',
  ]);
});

test('parseChoice reads valid choices and ignores the rest', () => {
  const choice = { sizes: { dock: 12 }, open: { dock: false }, work: { sizes: { lesson: 20 }, open: {} }, alone: {} };
  expect(parseChoice(JSON.stringify(choice))).toEqual(choice);
  for (const bad of [undefined, '', '{', 'null', '[]', '{"sizes":3,"open":"x","work":1,"alone":null}'])
    expect(parseChoice(bad)).toEqual(NO_CHOICE);
  const mixed = '{"sizes":{"dock":-1,"lesson":"9","records":20,"__proto__":1},"open":{"dock":1,"timeline":true}}';
  expect(parseChoice(mixed)).toEqual({ sizes: { records: 20 }, open: { timeline: true } });
});
