// Turns a remedy for a rendered object into values, by rendering candidates until the change appears. Load it with `import()`.
import { computedValues } from '../../cli/helm/chart/coalesce.ts';
import { resolveSubcharts } from '../../cli/helm/chart/subcharts.ts';
import { mergeValues, valuesFromJson, valuesToJson } from '../../cli/helm/chart/values.ts';
import { at, num, record, str } from '../../cli/kubectl/object.ts';
import { isObject, type Json } from '../../lib/json.ts';
import { listed } from '../../observe/selectors/words.ts';
import { DrillInputError, type SourceObject } from '../application/application.ts';
import { objectText } from '../application/assumptions.ts';
import { InputNotes } from '../application/notes.ts';
import { validateObjects } from '../application/objects.ts';
import { isSameWorkload } from '../causes/finding.ts';
import type { ChartDraft } from '../proposals/draft.ts';
import { withChange, type FieldChange } from '../proposals/edit-document.ts';
import type { RemedyEdit } from '../proposals/remedy.ts';
import { scaleUpBlocker } from '../proposals/state.ts';
import { patchedInput, type DrillFiles, type DrillInput } from '../result.ts';
import { candidatesFor, type Candidate } from './candidates.ts';
import { readRelease, renderRelease, type ChartRelease } from './render.ts';
import { editValues, valuesFileOf } from './values-file.ts';

/** For each field. Every candidate costs a rendering. */
const MAX_CANDIDATES = 20;
const BUDGET = 'PodDisruptionBudget';
const NEW_BUDGET: FieldChange = { path: ['spec', 'maxUnavailable'], value: 1, replaces: 'minAvailable' };

type Objects = readonly SourceObject[];

/** One field that a remedy changes. */
interface Goal {
  readonly change: FieldChange;
  readonly wanted: SourceObject;
  isMet(objects: Objects): boolean;
}

/** `files` holds the edited values file, if there is one. Throws DrillInputError. */
export function chartDraft(input: DrillInput, path: string, files: DrillFiles = {}): ChartDraft {
  const file = valuesFileOf(input, path);
  const patch = { files, ...(file.role === 'new' && file.name in files && { newValuesFile: file.name }) };
  const release = readRelease(patchedInput(input, patch), path);
  const objects = objectsOf(release);

  const apply: ChartDraft['apply'] = (remedy, isCured) => {
    const goals = goalsOf(remedy, isCured);
    const found = findValues(release, objects, goals);
    if (found === undefined) return { refusal: templateAdvice(remedy) };
    const needs = `the fix needs ${listed(found.map(assignmentText), Infinity)}`;
    const text = editValues(files[file.name] ?? input.files[file.name] ?? '', found, file);
    const draft = text === undefined ? undefined : unlessInvalid(() => chartDraft(input, path, { [file.name]: text }));
    if (draft === undefined || !goals.every((goal) => goal.isMet(draft.objects))) {
      const overrides = valuesToJson(readRelease({ ...input, helm: { ...input.helm, values: [] } }, path).values);
      return found.some((change) => at(overrides, ...change.path) !== undefined)
        ? { refusal: `${needs}, and your --set overrides any values file` }
        : { refusal: `${needs}, and the drill cannot safely edit ${file.name}` };
    }
    const affected = sideEffects(objects, draft.objects, remedy.source);
    for (const other of affected) {
      const isScaled =
        num(objectIn(draft.objects, other), 'spec', 'replicas') !== num(other.object, 'spec', 'replicas');
      const blocker = isScaled ? scaleUpBlocker(other, objects) : undefined;
      if (blocker !== undefined) return { refusal: `${needs}, which also scales ${other.name}, and ${blocker}` };
    }
    const caution = `the values for ${remedy.title} also change ${listed(affected.map(objectText))}`;
    return { draft, ...(affected.length > 0 && { caution }) };
  };

  // A fix replays the same steps many times.
  const known = new Map<string, ReturnType<ChartDraft['apply']>>();
  return {
    ...patch,
    objects,
    apply(remedy, isCured) {
      const key = JSON.stringify([objectText(remedy.source), remedy.changes]);
      const result = known.get(key) ?? apply(remedy, isCured);
      known.set(key, result);
      return result;
    },
  };
}

function objectsOf(release: ChartRelease): Objects {
  const notes = new InputNotes({ files: {}, kubernetesVersion: release.kubernetesVersion });
  return validateObjects(renderRelease(release, notes), notes);
}

/** A wrong guess often breaks a template or the chart's schema. */
function unlessInvalid<T>(render: () => T): T | undefined {
  try {
    return render();
  } catch (error) {
    if (error instanceof DrillInputError) return undefined;
    throw error;
  }
}

const objectIn = (objects: Objects, source: SourceObject) =>
  objects.find((other) => isSameWorkload(other, source))?.object;

/** A template may add fields of its own. */
function includes(actual: unknown, expected: unknown): boolean {
  if (Array.isArray(expected) && !(Array.isArray(actual) && actual.length === expected.length)) return false;
  if (!isObject(expected) && !Array.isArray(expected)) return (actual ?? null) === (expected ?? null);
  return Object.entries(expected).every(([key, value]) => includes(at(actual, key), value));
}

const hasBothLimits = ({ object }: SourceObject): boolean =>
  ['minAvailable', 'maxUnavailable'].every((field) => str(object, 'spec', field) !== '');

function goalsOf({ source, changes, companion }: RemedyEdit, isCured: (objects: Objects) => boolean): Goal[] {
  // The chart's own budget or probe is as good as the one that the remedy describes.
  const isMet = (objects: Objects): boolean => isCured(objects) && !objects.some(hasBothLimits);
  if (companion) return [{ change: NEW_BUDGET, wanted: { ...source, kind: BUDGET, object: companion }, isMet }];
  const wanted = { ...source, object: record(changes.reduce<Json>(withChange, source.object)) };
  return changes.map((change) => {
    const { path, value, replaces } = change;
    const hasChange = (objects: Objects): boolean => {
      const object = objectIn(objects, source);
      const isReplaced = replaces === undefined || !at(object, ...path.with(-1, replaces));
      return object !== undefined && isReplaced && includes(at(object, ...path), value);
    };
    return { change, wanted, isMet: source.kind === BUDGET || path.at(-1) === 'readinessProbe' ? isMet : hasChange };
  });
}

/** The other objects whose spec has changed. */
const sideEffects = (before: Objects, after: Objects, source: SourceObject): SourceObject[] =>
  before.filter((other) => {
    const [old, spec] = [other.object['spec'], objectIn(after, other)?.['spec']];
    return !isSameWorkload(other, source) && !(includes(spec, old) && includes(old, spec));
  });

/** Prefers values that leave other objects alone, and rejects any that remove an object. */
function findValues(release: ChartRelease, original: Objects, goals: readonly Goal[]): Candidate | undefined {
  const chart = resolveSubcharts(release.chart, release.values);
  const computed = valuesToJson(computedValues(chart, release.values));
  let found: { changes: Candidate; objects: Objects } = { changes: [], objects: original };
  for (const [index, goal] of goals.entries()) {
    if (goal.isMet(found.objects)) continue;
    let best: typeof found | undefined;
    for (const candidate of candidatesFor(chart, computed, goal.wanted, goal.change).slice(0, MAX_CANDIDATES)) {
      const changes = [...found.changes, ...candidate];
      const tree = changes.reduce<Json>((values, change) => withChange(values, { ...change, keepsNull: true }), {});
      const values = mergeValues(release.values, valuesFromJson(tree));
      const objects = unlessInvalid(() => objectsOf({ ...release, values }));
      if (objects === undefined || !original.every((source) => objectIn(objects, source))) continue;
      if (!goals.slice(0, index + 1).every((earlier) => earlier.isMet(objects))) continue;
      const isIsolated = sideEffects(found.objects, objects, goal.wanted).length === 0;
      if (isIsolated || best === undefined) best = { changes, objects };
      if (isIsolated) break;
    }
    if (best === undefined) return undefined;
    found = best;
  }
  return found.changes;
}

const assignmentText = ({ path, value }: FieldChange): string => `${path.join('.')}=${JSON.stringify(value)}`;

function templateAdvice({ title, source, changes, companion }: RemedyEdit): string {
  const edit = companion
    ? `add a ${BUDGET} with maxUnavailable: 1 beside`
    : `set ${listed(changes.map(assignmentText), Infinity)} in`;
  return `the drill found no value for ${title}. This needs a template change: ${edit} ${source.file}`;
}
