// The browser keeps manifests until the user deletes them, and each tab keeps its results over a reload.
import { BUILD } from '../../sim/build.ts';
import { recall, remember, storageName } from '../base/remembered.ts';
import { cancelDrill, isSameInput } from './drill-actions.ts';
import { KEPT_DRILLS_FORMAT, parseKeptDrills, type KeptDrill } from './stored-manifests.ts';
import { useDrill, type DrillState, type DrillWork } from './drill-store.ts';
import { fromTabJson, toTabJson } from './tab-json.ts';
import { inputWithoutSecrets, workWithoutSecrets } from './without-secrets.ts';

const KEY = 'drills';
const TAB_KEY = storageName('kubarium.drill');
/** Lessons and homework share this storage, which holds about five million characters. */
const MAX_KEPT_CHARACTERS = 1_500_000;
/** Milliseconds between a change and its save. */
const AFTER_CHANGE = 500;

/** The newest manifests come first. */
export const keptDrills = (): KeptDrill[] => parseKeptDrills(recall(KEY) ?? '');

/** False: there is no room for them. */
function store(drills: readonly KeptDrill[]): boolean {
  const text = JSON.stringify({ format: KEPT_DRILLS_FORMAT, drills });
  if (text.length > MAX_KEPT_CHARACTERS) return false;
  remember(KEY, text);
  return recall(KEY) === text;
}

export function forgetDrill(id: string): void {
  if (useDrill.getState().work?.id === id) cancelDrill();
  useDrill.setState(({ work }) => ({ work: work?.id === id ? undefined : work }));
  store(keptDrills().filter((kept) => kept.id !== id));
}

export function keepManifests({ id, input: original }: DrillWork): boolean {
  const input = inputWithoutSecrets(original);
  if (Object.values(input.files).every((text) => text === '')) return true;
  const others = keptDrills().filter(
    (kept) => kept.id !== id && !isSameInput(kept.input, input) && !isSameInput(kept.input, original),
  );
  return store([{ id, savedAt: Date.now(), input }, ...others]);
}

let soon: number | undefined;

function save({ work, screen }: DrillState): void {
  clearTimeout(soon);
  soon = undefined;
  useDrill.setState({ isUnsaved: work !== undefined && !keepManifests(work) });
  try {
    sessionStorage.removeItem(TAB_KEY);
    sessionStorage.setItem(TAB_KEY, toTabJson({ build: BUILD, work: work && workWithoutSecrets(work), screen }));
  } catch {
    // After a reload, the user runs the kept manifests again.
  }
}

/** Only the build that wrote the results reads them, so they need no format. */
function restoreTab(): void {
  try {
    const kept = fromTabJson(sessionStorage.getItem(TAB_KEY) ?? '{}') as DrillState & { readonly build?: string };
    if (kept.build === BUILD) useDrill.setState({ work: kept.work, screen: kept.screen });
  } catch {
    // The browser blocks its storage, so it has kept no result.
  }
  cancelDrill();
}

let isKeeping = false;

export function keepDrills(): void {
  if (isKeeping) return;
  isKeeping = true;
  restoreTab();
  const flush = (): void => void (soon !== undefined && save(useDrill.getState()));
  useDrill.subscribe((now, before) => {
    if (now.work === before.work && now.screen === before.screen) return;
    if (now.work?.id !== before.work?.id) save(before);
    soon ??= window.setTimeout(flush, AFTER_CHANGE);
  });
  document.addEventListener('visibilitychange', flush);
  addEventListener('beforeunload', (event) => {
    flush();
    if (useDrill.getState().isUnsaved === true) event.preventDefault();
  });
}
