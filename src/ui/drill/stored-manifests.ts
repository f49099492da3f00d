// Manifests in a link, and in the browser's storage. fixtures/ has an example of each.
import type { MinorVersion } from '../../api/releases.ts';
import { FAILURE_NAMES, type DrillFiles, type DrillInput } from '../../drill/result.ts';
import { isObject } from '../../lib/json.ts';
import { LinkError, seal, unseal } from '../../lib/sealed-text.ts';

const VERSION = '1';
export const MAX_DRILL_LINK_BYTES = 1_000_000;

/** The value of `#drill=`. Undefined: the files are too large. */
export function sealDrill(input: DrillInput): string | undefined {
  const text = JSON.stringify(input);
  return new Blob([text]).size > MAX_DRILL_LINK_BYTES ? undefined : seal(text, { label: VERSION });
}

/** Throws LinkError. */
export function unsealDrill(sealed: string): DrillInput {
  const version = /^\d+/.exec(sealed)?.[0];
  if (version === undefined)
    throw new LinkError(`There is no sample "${sealed.slice(0, 40)}"`, 'The only sample is "shop".');
  if (version !== VERSION)
    throw new LinkError('This link was created by a newer version', 'Update Kubarium to open it.');
  const input = drillInputOf(jsonOrNothing(unseal(sealed, { maxBytes: MAX_DRILL_LINK_BYTES, hasLabel: true })));
  if (input === undefined) throw new LinkError('This link contains no manifests', 'Ask the sender for a new link.');
  return input;
}

export const KEPT_DRILLS_FORMAT = 'kubarium-drill-manifests/1';

export interface KeptDrill {
  readonly id: string;
  /** Milliseconds since the Unix epoch. */
  readonly savedAt: number;
  readonly input: DrillInput;
}

export function parseKeptDrills(text: string): KeptDrill[] {
  const stored = jsonOrNothing(text);
  if (!isObject(stored) || stored['format'] !== KEPT_DRILLS_FORMAT || !Array.isArray(stored['drills'])) return [];
  return stored['drills'].filter(isObject).flatMap(({ id, savedAt, input: value }) => {
    const input = drillInputOf(value);
    return input && typeof id === 'string' && typeof savedAt === 'number' ? [{ id, savedAt, input }] : [];
  });
}

function jsonOrNothing(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    // The caller checks the value's shape.
    return undefined;
  }
}

const isText = (value: unknown): value is string => typeof value === 'string';
const textsIn = (value: unknown): string[] => (Array.isArray(value) ? value.filter(isText) : []);

/** Undefined: the value has another shape. */
function drillInputOf(value: unknown): DrillInput | undefined {
  if (!isObject(value)) return undefined;
  const { files, paths, only, seed, helm, kubernetesVersion, folder, redacted } = value;
  if (!isObject(files) || !Object.values(files).every(isText)) return undefined;
  return {
    files: files as DrillFiles,
    ...(Array.isArray(paths) && { paths: paths.filter(isText) }),
    ...(Array.isArray(only) && { only: FAILURE_NAMES.filter((name) => only.includes(name)) }),
    ...(typeof seed === 'number' && Number.isSafeInteger(seed) && seed >= 0 && { seed }),
    // The drill itself rejects a version that this Kubarium lacks, so the files still open.
    ...(isText(kubernetesVersion) && { kubernetesVersion: kubernetesVersion as MinorVersion }),
    ...(isObject(helm) && { helm: { values: textsIn(helm['values']), set: textsIn(helm['set']) } }),
    ...(isText(folder) && /^(?!\.\.?\/)[^/\n]+\/$/.test(folder) && { folder }),
    ...(Array.isArray(redacted) && { redacted: textsIn(redacted) }),
  };
}

const CREDENTIAL_TEXT = /passw(?:or)?d|api_?key|^\s*#.*\bkind: *Secret\b/im;

/** A password outside of a Secret isn't replaced, and neither is a Secret that is commented out. An archive could hold anything. */
export const filesWithCredentials = (files: DrillFiles): string[] =>
  Object.entries(files).flatMap(([path, text]) =>
    /\.(?:tgz|gz)\b/.test(path) || CREDENTIAL_TEXT.test(text) ? [path] : [],
  );
