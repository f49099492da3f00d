import { MINOR_VERSIONS, parseMinorVersion, type MinorVersion } from '../../api/releases.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { editionFor, releasedHashes } from '../../course/editions/editions.ts';
import { isExperiment } from '../../course/header.ts';
import { isVersionOf, lessonHash, type Edition } from '../../course/homework/hand-in.ts';
import { lessonTextFor } from '../../course/kubernetes-version.ts';
import { loadLesson } from '../../course/load-lesson.ts';
import { mistakesText } from '../../course/parse.ts';
import { must } from '../../lib/assert.ts';
import type { Recording } from '../../sim/session.ts';
import { useBookmark } from '../saved-work/bookmark.ts';
import { useProgress } from '../saved-work/progress.ts';
import { optionsFromUrl } from '../share/share-link.ts';
import { offerLabRun } from '../session/autosave.ts';
import { messageOf } from '../session/messages.ts';
import { optionsOf } from '../session/options.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { openPanel } from '../widgets/panes/frame-store.ts';
import { BUILDER, fragmentOf, sourceOf, type Source } from './address.ts';
import { entryNamed, presentName, SURPRISE, surpriseOf, surpriseSeed } from './catalogue.ts';
import { readDraft } from './draft.ts';
import type { Opening } from './lesson-run.ts';
import { isStored, keptPlaceText, NO_HELP, parsePlace, type Place } from './place.ts';
import { Player, usePlayer } from './player.ts';
import { lessonOfPlace, storedPlaces } from './stored-places.ts';

export const CONTINUED = 'The lesson has resumed where you left off.';

interface Choices extends Partial<Pick<Opening, 'seed' | 'placement'>> {
  /** Replaces the Kubernetes version of a bundled lesson. */
  readonly version?: MinorVersion | undefined;
  /** The `lessonHash` of homework that has begun, which chooses the edition of a bundled lesson. */
  readonly hash?: string | undefined;
}

interface KeptLesson {
  readonly opening: Opening;
  readonly place: Place;
}

/**
 * Opens a lesson in place of the page's run, at the learner's place if it is in progress. A lesson that cannot start leaves the run
 * alone, and the list of lessons says why.
 */
export async function openLesson(page: Page, source: Source, seed?: number, resumes = isInProgress): Promise<void> {
  const { run } = page.state.getState();
  const placement = run?.options.fixed === true ? run.options.placement : undefined;
  try {
    if ('text' in source && isExperiment(source.text)) return await openExperimentFile(page, source.text);
    const opening = await load(source, { placement, ...(seed === undefined ? {} : { seed }) });
    if (isOpen(opening)) return returnToLesson();
    const kept = await storedLesson(opening);
    play(page, opening, kept && resumes(kept) ? kept : undefined);
    const words = [fragmentOf(source), seed !== undefined && `seed=${seed}`, placement && `placement=${placement}`];
    history.replaceState(null, '', `#${words.filter(Boolean).join('&')}`);
    followLabStart(page);
  } catch (error) {
    showList(page, messageOf(error));
  }
}

async function openExperimentFile(page: Page, text: string): Promise<void> {
  const [{ playOfFile }, { openExperiment }] = await Promise.all([
    import('../experiment/link.ts'),
    import('../experiment/open-experiment.ts'),
  ]);
  const { run } = page.state.getState();
  await openExperiment(page, playOfFile(text));
  run?.view.getState().set({ dialog: undefined });
}

/** Opens a lesson of the course, in the variant that the student worked on last. */
export function openFromCourse(page: Page, name: string): Promise<void> {
  const bookmark = useBookmark.getState();
  const isVariant = bookmark.name === name && bookmark.seed !== entryNamed(name)?.seed;
  return openLesson(page, { name }, isVariant ? bookmark.seed : undefined);
}

/** Reopens the lesson that the student worked on last, even if they have reached its end. */
export function openBookmark(page: Page): Promise<void> {
  const { name = '', seed } = useBookmark.getState();
  return openLesson(page, { name }, seed, () => true);
}

function play(page: Page, opening: Opening, kept: KeptLesson | undefined): void {
  new Player(page, kept?.opening ?? opening, kept && { ...kept.place, note: CONTINUED });
}

/** Whether the page is already showing this lesson, and the learner hasn't finished it. */
function isOpen(opening: Opening): boolean {
  const { player } = usePlayer.getState();
  if (player === undefined || !isStored(opening) || !isStored(player.opening) || player.opening.isShared) return false;
  const isSame =
    opening.name === undefined ? opening.text === player.opening.text : opening.name === player.opening.name;
  return isSame && opening.seed === player.opening.seed && player.state.getState().phase === 'steps';
}

function returnToLesson(): void {
  // A dialog that closes before it is removed gives the focus back to its opener.
  document.querySelector<HTMLDialogElement>('dialog[open]')?.close();
  openPanel('lesson', true);
}

function isInProgress({ opening, place }: KeptLesson): boolean {
  const { cursor, guesses, drafts, start, recording } = place;
  const hasActed = recording.inputs.some(({ at }) => at > start.at) || recording.otherBranches !== undefined;
  return cursor < opening.lesson.steps.length && (cursor > 0 || guesses.size > 0 || drafts.length > 0 || hasActed);
}

/** Offers the student's earlier work on a lab start. Its link stays in the address until another run replaces the lab's. */
function followLabStart(page: Page): void {
  const { run } = page.state.getState();
  const labStart = run?.work.origin?.labStart;
  if (run === undefined || labStart === undefined) return;
  void offerLabRun(page, labStart);
  const { hash } = location;
  const stop = page.state.subscribe((now) => {
    if (now.run?.work.origin?.labStart === labStart) return;
    stop();
    if (location.hash === hash) history.replaceState(null, '', `#seed=${run.options.seed}`);
  });
}

export const openBuilder = (page: Page): Promise<void> => openLesson(page, { name: BUILDER });

/** Adds the builder's tray and goals to a saved or shared run that is about to be replayed. */
export async function resumeBuilder(page: Page, run: Run, replayed: Promise<Run | undefined>): Promise<void> {
  const { recording, seed } = run.options;
  const { builderStart, isOwn } = run.work;
  const opening = await load({ name: BUILDER }, { seed });
  if (page.state.getState().run !== run || recording === undefined || builderStart === undefined) return;
  const start = { at: builderStart, values: {} };
  const place = { start, recording, cursor: 0, guesses: new Map(), help: NO_HELP, drafts: [] };
  new Player(page, { ...opening, isShared: !isOwn }, { ...place, note: CONTINUED, replayed });
}

/** Starts an exercise that the learner has not finished. */
export function openSurprise(page: Page): Promise<void> {
  const known = useProgress.getState().lessons.map(({ lesson }) => lesson);
  return openLesson(page, { name: SURPRISE }, surpriseSeed(known));
}

/** Opens `#lesson=NAME` or `#lesson-text=…`. After a reload or on a later visit, the learner continues at the same place. */
export async function openLessonAddress(page: Page, hash: string): Promise<void> {
  const words = new URLSearchParams(hash.slice(1));
  if (words.get('lesson') === '') return showList(page);
  try {
    const source = sourceOf(words);
    if ('text' in source && isExperiment(source.text))
      return await (await import('../experiment/link-opening.ts')).openExperimentAddress(page, words);
    const opening = await loadAddress(hash);
    let kept = page.state.getState().opened === 0 ? await keptLesson(opening) : undefined;
    // Otherwise this visit would overwrite the place of an earlier one.
    kept ??= await storedLesson(opening).then((stored) => (stored && isInProgress(stored) ? stored : undefined));
    // An address that names a version doesn't resume work on another one.
    if (words.has('version') && kept?.opening.text !== opening.text) kept = undefined;
    play(page, opening, kept);
    followLabStart(page);
  } catch (error) {
    showList(page, messageOf(error));
  }
}

/** Continues this tab's lesson on a newer recording of its run. Undefined: the tab has no place in the lesson of this address. */
export async function resumeLesson(page: Page, hash: string, recording: Recording): Promise<Run | undefined> {
  // The caller then opens the run without a lesson.
  const opening = await loadAddress(hash).catch(() => undefined);
  const kept = opening && ((await keptLesson(opening)) ?? (await storedLesson(opening)));
  if (kept?.place.recording.epoch !== recording.epoch) return undefined;
  await new Player(page, kept.opening, { ...kept.place, recording, note: CONTINUED }).ready;
  return page.state.getState().run;
}

/** A place in a lesson, by default this tab's, with the edition and the Kubernetes version that the student began it on. */
export async function keptLesson(opening: Opening, stored = keptPlaceText()): Promise<KeptLesson | undefined> {
  const begun = lessonOfPlace(stored);
  if (begun === undefined) return undefined;
  const { name } = opening;
  const edition = name === undefined ? opening : await editionNamed(name, lessonHash(begun.text));
  for (const version of MINOR_VERSIONS) {
    const owner = { ...opening, ...edition, text: textOn(version, edition.text, name) };
    const place = parsePlace(owner, stored);
    if (place !== undefined && parseTopology(place.recording.topology).version === version)
      return { opening: { ...owner, lesson: must((await loadLesson(owner.text)).lesson) }, place };
  }
  return undefined;
}

/** The newest place that any tab has stored for a lesson. */
async function storedLesson(opening: Opening): Promise<KeptLesson | undefined> {
  if (!isStored(opening)) return undefined;
  const { name, seed } = opening;
  const hashes = name === undefined ? [] : releasedHashes(`lessons/${name}`);
  const editions = MINOR_VERSIONS.map((version) => ({ text: textOn(version, opening.text, name), hashes }));
  for (const stored of await storedPlaces(seed, (hash) => editions.some((edition) => isVersionOf(edition, hash)))) {
    const kept = await keptLesson(opening, stored);
    if (kept !== undefined) return kept;
  }
  return undefined;
}

/** Only a bundled lesson, which has a name, can move to another Kubernetes version. */
const textOn = (version: MinorVersion | undefined, text: string, name: string | undefined): string =>
  name === undefined || version === undefined ? text : lessonTextFor(text, version);

export async function loadAddress(hash: string): Promise<Opening> {
  const words = new URLSearchParams(hash.slice(1));
  const own = [...words].filter(([name]) => name === 'seed' || name === 'placement');
  const { seed, placement, fixed } = optionsFromUrl(new URLSearchParams(own).toString(), false);
  const version = words.has('version') ? parseMinorVersion(words.get('version'), 'version') : undefined;
  if (version !== undefined && !words.has('build'))
    throw new Error('A lesson chooses its own Kubernetes version, so remove version from the address.');
  return load(sourceOf(words), {
    version,
    ...(words.has('seed') ? { seed } : {}),
    ...(fixed === true ? { placement } : {}),
  });
}

/** Throws an error with a message for the learner. */
export async function load(source: Source, { seed, placement, version, hash }: Choices): Promise<Opening> {
  const name = 'name' in source ? presentName(source.name) : undefined;
  if (name === SURPRISE) {
    const exercise = surpriseOf(seed ?? 0);
    return { ...(await load(exercise, { seed: exercise.seed, placement, version })), isSurprise: true };
  }
  const edition: Edition = 'text' in source ? source : await editionNamed(source.name, hash);
  const text = textOn(version, edition.text, name);
  const { lesson, mistakes } = await loadLesson(text);
  if (isExperiment(text))
    throw new Error('This is an experiment, which has no goals to track or grade. Open it and use Share instead.');
  if (lesson === undefined) throw new Error(mistakesText('lesson', mistakes));
  const isDraft = name === undefined && text === readDraft();
  return { lesson, text, hashes: edition.hashes, name, isDraft, seed: seed ?? lesson.seed, placement };
}

/** Assignments and live labs report each student's progress, which a start doesn't have. */
export function requireSteps(opening: Opening): Opening {
  if (opening.lesson.kind !== 'start') return opening;
  throw new Error(
    'This is a start, which has no goals to track. Add some under Course, For teachers, Use your lab sheet.',
  );
}

async function editionNamed(name: string, hash: string | undefined): Promise<Edition> {
  const entry = entryNamed(name);
  if (entry === undefined) throw new Error(`There is no lesson "${name.slice(0, 80)}". Choose one from the list.`);
  try {
    return await editionFor(`lessons/${entry.name}`, await entry.load(), hash);
  } catch {
    throw new Error('The lesson could not be loaded. Reload the page when you are online.');
  }
}

function showList(page: Page, problem?: string): void {
  if (page.state.getState().run === undefined) void page.open(optionsOf(1, {}, page.hasGateway));
  const toast = problem === undefined ? undefined : { text: problem, bad: true };
  page.state.getState().run?.view.getState().set({ dialog: 'lessons', toast });
}
