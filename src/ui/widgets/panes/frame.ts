import { isObject } from '../../../lib/json.ts';
import { choiceOf, kindOf } from '../../../observe/series/choice.ts';

/** The panels around the picture. `records` or `editor` is the right part of the dock. All lengths are rem. */
export const PANELS = ['lesson', 'inspector', 'browser', 'timeline', 'dock', 'records', 'editor'] as const;
export type Panel = (typeof PANELS)[number];

export interface Size {
  readonly width: number;
  readonly height: number;
}

type Open = Partial<Readonly<Record<Panel, boolean>>>;

/** The user's sizes and collapsed panels in one layout. A panel without a choice follows the window. */
interface Preferences {
  readonly sizes: Partial<Readonly<Record<Panel, number>>>;
  readonly open: Open;
}

/** Its own preferences are those of Explore. */
export interface Choice extends Preferences {
  readonly work?: Preferences;
  /** Present: all panels are hidden except those opened since. */
  readonly alone?: Open | undefined;
}

/** A phone shows one of them at a time. */
export type PhoneTab = 'cluster' | 'lesson' | 'terminal' | 'browser';

/** The content that needs room. */
export interface Scene {
  /** Work, and not Explore. Present returns to it. */
  readonly isWork: boolean;
  readonly hasLesson: boolean;
  readonly hasInspector: boolean;
  readonly hasBrowser?: boolean;
  /** The pane beside the terminal. */
  readonly side: 'records' | 'editor' | undefined;
  /** The editor or the dashboard is in front. */
  readonly needsHeight: boolean;
  /** In Work, a cutaway or the builder takes height from the terminal, but not from an open file. */
  readonly hasTallPicture?: boolean;
  /** There is no picture, so the terminal gets its room. */
  readonly hidesCluster?: boolean;
  /** The choice of the open charts. */
  readonly charts?: string | undefined;
}

export interface PanelFrame {
  readonly open: boolean;
  readonly size: number;
  /** Its room in the grid: its size, a strip or nothing. */
  readonly taken: number;
  readonly least: number;
  readonly most: number;
  /** In Work, the browser leaves the dock its full width when the editor or a narrow terminal needs it. */
  readonly isAboveDock?: boolean;
}

export type Frame = Readonly<Record<Panel, PanelFrame>>;

/** A collapsed panel leaves a strip with its name. */
export const STRIP = 1.5;
/** The heights of the timeline. */
export const TIMELINE = { line: 2.25, someLanes: 3.25, allLanes: 7.5 } as const;
/** The tabs, 18 rows of the terminal, and its scroll bar. */
const WORK_DOCK = 20.75;
/** The picture's share of the height in Explore. */
const PICTURE_SHARE = 0.6;
/** The top bar, the toolbar and the status line, whose styles set these heights. */
const BARS = 2.5 + 2.25 + 3.25;
const MIN_PANE = 14;
const MIN_TERMINAL = 34;
/** With less room, as beside a lesson on a tablet, the browser takes the map's place. */
const MIN_MAP_AND_BROWSER = 39;
/** The rows of charts that a timeline shows at first. */
const CHARTS = { explore: 4, work: 3, phone: 3 } as const;
/** A chart that a lesson or an example names is there to be read. */
const CHOSEN_CHART = 5.75;

const NOTHING: Preferences = { sizes: {}, open: {} };
const ABSENT: PanelFrame = { open: false, size: 0, taken: 0, least: 0, most: 0 };

/** Where each panel ends in this window, for these choices. The picture takes the rest. */
export function frameOf({ width, height }: Size, choice: Choice, scene: Scene): Frame {
  const { isWork, hasLesson, hasInspector, side, needsHeight } = scene;
  const { sizes, open } = preferencesOf(choice, isWork);
  const { alone } = choice;
  const panel = (name: Panel, usual: number, least: number, most: number): PanelFrame => {
    const upTo = Math.max(least, most);
    // The sentence's bar has a button for the timeline, which Work starts without.
    const isOptional = name === 'timeline' && isWork;
    const isInDock = name === 'records' || name === 'editor';
    const isOpen = alone === undefined || isInDock ? (open[name] ?? !isOptional) : (alone[name] ?? false);
    const hasStrip = !isOptional && (alone === undefined || (name !== 'timeline' && name !== 'dock'));
    const size = Math.min(upTo, Math.max(least, sizes[name] ?? usual));
    return { open: isOpen, size, taken: isOpen ? size : hasStrip ? STRIP : 0, least, most: upTo };
  };
  const lesson = hasLesson ? panel('lesson', Math.max(18.5, width * 0.275), 12, width / 2) : ABSENT;
  const rest = width - lesson.taken;
  const { inspector, browser } = rightPanelsOf(
    hasInspector ? panel('inspector', Math.max(18.5, width / 4), 12, rest / 2) : ABSENT,
    scene.hasBrowser ? panel('browser', Math.max(19, rest * (alone ? 0.345 : 0.3)), 16, rest * 0.6) : undefined,
    rest,
  );
  const needsWidth = side !== undefined || rest - browser.taken < MIN_TERMINAL;
  const isAboveDock = isWork && needsWidth && browser.taken > 0 && !inspector.open;
  const isTall = (isWork && !isAboveDock) || isStacked({ inspector, browser });
  const dockWidth = isTall ? rest - inspector.taken - browser.taken : rest;
  // Between a lesson and the browser, the map is so narrow that its cards stand above each other.
  const isMapNarrow = (hasLesson && browser.open) || replacesMap({ browser });
  // The picture keeps the larger part of any further height.
  const workHeight =
    (scene.hasTallPicture || isMapNarrow) && side !== 'editor'
      ? height * 0.28
      : Math.max(Math.min(WORK_DOCK, height / 2), height * 0.44);
  const spare = height * (1 - PICTURE_SHARE) - BARS - TIMELINE.line;
  // Open charts are part of the picture, and leave the terminal a fifth of the window.
  const exploreHeight = Math.max(spare, height / (needsHeight ? 3 : 6), scene.charts === undefined ? 0 : height / 5);
  const dockHeight = isWork ? workHeight : exploreHeight;
  const charts = Math.min(heightOfCharts(scene, isWork ? 'work' : 'explore'), height * 0.36);
  // Open charts show in every layout. In Work, the terminal gives most of their room.
  const size = Math.min(height / 2, Math.max(charts, sizes.timeline ?? 0));
  const withCharts = { open: true, size, taken: size, least: charts, most: height / 2 };
  return {
    lesson,
    inspector,
    browser: { ...browser, isAboveDock },
    timeline: charts > 0 ? withCharts : panel('timeline', TIMELINE.line, TIMELINE.line, height / 4),
    dock:
      charts > 0
        ? panel('dock', Math.min(dockHeight, height * 0.53 - size), 6, height * 0.66 - size)
        : scene.hidesCluster
          ? panel('dock', height, 6, height - 12)
          : panel('dock', dockHeight, 6, height * 0.6),
    records: side === 'records' ? panel(side, dockWidth / 2, MIN_PANE, dockWidth - MIN_PANE) : ABSENT,
    editor: side === 'editor' ? panel(side, dockWidth * 0.45, MIN_PANE, dockWidth - MIN_PANE) : ABSENT,
  };
}

type RightPanels = Pick<Frame, 'inspector' | 'browser'>;

/** The browser never collapses to a strip. An open inspector goes below it, because a third column would leave no room for the map. */
function rightPanelsOf(inspector: PanelFrame, browser: PanelFrame | undefined, width: number): RightPanels {
  if (browser === undefined) return { inspector, browser: ABSENT };
  if (width < MIN_MAP_AND_BROWSER) return { inspector, browser: { ...browser, open: true, taken: 0 } };
  return {
    inspector: inspector.open ? { ...inspector, taken: 0 } : inspector,
    browser: { ...browser, open: true, taken: browser.size },
  };
}

export const isStacked = ({ inspector, browser }: RightPanels): boolean => inspector.open && browser.taken > 0;

export const replacesMap = ({ browser }: Pick<Frame, 'browser'>): boolean => browser.open && browser.taken === 0;

/** From this width, a phone on its side has two columns. app.module.css has the same number. */
const TWO_COLUMNS = 38;

/** A lesson keeps part of the map next to its text and its terminal, unless the on-screen keyboard or the content needs the room. */
export function hasMapPreview({ width, height }: Size, scene: Scene, tab: PhoneTab): boolean {
  if (!scene.hasLesson || scene.hasTallPicture || scene.hidesCluster || tab === 'cluster' || tab === 'browser')
    return false;
  if (tab === 'terminal' && scene.needsHeight) return false;
  return height >= (width >= TWO_COLUMNS ? 16 : 34);
}

/** The chosen tab fills a phone. Nothing is resized there. */
export function phoneFrameOf(room: Size, { work }: Choice, scene: Scene, tab: PhoneTab): Frame {
  const { height } = room;
  const showsMap = tab === 'cluster' || hasMapPreview(room, scene, tab);
  const panel = (open: boolean, size = 0): PanelFrame =>
    open ? { open, size, taken: size, least: size, most: size } : ABSENT;
  // The inspector and the charts together would cover the picture. Beside a cutaway, charts show only if the user has opened the timeline.
  const charts = Math.min(heightOfCharts(scene, 'phone'), height * 0.42);
  const isOpened = work?.open.timeline === true;
  const hasTimeline = charts > 0 ? !scene.hasInspector && (isOpened || !scene.hasTallPicture) : isOpened;
  return {
    lesson: panel(tab === 'lesson'),
    inspector: panel(showsMap && scene.hasInspector, Math.max(12, height * 0.42)),
    browser: panel(tab === 'browser'),
    timeline: panel(tab === 'cluster' && hasTimeline, charts || TIMELINE.line),
    dock: panel(tab === 'terminal'),
    records: ABSENT,
    editor: ABSENT,
  };
}

/** The charts of a machine name more lines. On a phone, each caption takes a line. */
export function chartHeight(isPhone: boolean, subject?: string): number {
  return (subject !== undefined && kindOf(subject) === 'machine' ? 4.5 : 3.125) + (isPhone ? 1.25 : 0);
}

/** With the axis. 0: the charts are closed. */
function heightOfCharts({ charts }: Scene, layout: keyof typeof CHARTS): number {
  if (charts === undefined) return 0;
  const { subject, names } = choiceOf(charts);
  const isPhone = layout === 'phone';
  const rows =
    names.length * Math.max(CHOSEN_CHART, chartHeight(isPhone, subject)) || CHARTS[layout] * chartHeight(isPhone);
  return TIMELINE.line * (isPhone ? 2 : 1) + rows;
}

/** A low timeline is one line. */
export function hasLanes({ size }: PanelFrame): boolean {
  return size >= TIMELINE.someLanes;
}

function preferencesOf(choice: Choice, isWork: boolean): Preferences {
  return isWork ? (choice.work ?? NOTHING) : choice;
}

function withPreferences(choice: Choice, isWork: boolean, change: Partial<Preferences>): Choice {
  return isWork ? { ...choice, work: { ...NOTHING, ...choice.work, ...change } } : { ...choice, ...change };
}

export function withOpen(choice: Choice, isWork: boolean, panel: Panel, open: boolean): Choice {
  if (choice.alone !== undefined && panel !== 'records' && panel !== 'editor')
    return { ...choice, alone: { ...choice.alone, [panel]: open } };
  return withPreferences(choice, isWork, { open: { ...preferencesOf(choice, isWork).open, [panel]: open } });
}

export function withSize(choice: Choice, isWork: boolean, panel: Panel, size: number): Choice {
  const sizes = { ...preferencesOf(choice, isWork).sizes, [panel]: size };
  return withPreferences(withOpen(choice, isWork, panel, true), isWork, { sizes });
}

/** Reads a stored choice. Ignores invalid parts. */
export function parseChoice(text: string | undefined): Choice {
  const value = parsed(text);
  const { work, alone } = isObject(value) ? value : { work: undefined, alone: undefined };
  return {
    ...preferencesIn(value),
    ...(isObject(work) ? { work: preferencesIn(work) } : {}),
    ...(isObject(alone) ? { alone: pick(value, 'alone', isFlag) } : {}),
  };
}

function preferencesIn(value: unknown): Preferences {
  return { sizes: pick(value, 'sizes', isSize), open: pick(value, 'open', isFlag) };
}

const isSize = (value: unknown): value is number => typeof value === 'number' && Number.isFinite(value) && value > 0;
const isFlag = (value: unknown): value is boolean => typeof value === 'boolean';

function pick<T>(value: unknown, field: string, is: (value: unknown) => value is T): Partial<Record<Panel, T>> {
  const all = isObject(value) ? value[field] : undefined;
  if (!isObject(all)) return {};
  return Object.fromEntries(PANELS.flatMap((panel) => (is(all[panel]) ? [[panel, all[panel]]] : [])));
}

function parsed(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? 'null') as unknown;
  } catch {
    // Damaged sizes give way to the default ones.
    return undefined;
  }
}
