import { decodeText } from '../../lib/decode-text.ts';

/** More than the laptop takes, so no part of a file that could be copied there goes unchecked. */
const MAX_CHECKED_BYTES = 11e6;
/** Lessons and saved pages may quote a Node. */
const OTHER_FILE = /\.(?:md|html?)$/i;
const OWN_FORMAT = /"format"\s*:\s*"kubarium/;
/** Only a Node's status has this. A Pod's `allocatedResources` and the schema of a CRD don't match. */
const NODE_STATUS = /\ballocatable"?\s*:[\s{]*"?[\w./-]+"?\s*:\s*"?\d/;
/** A Node's own manifest, as KWOK uses it, has neither. */
const FROM_SERVER = /\bresourceVersion"?\s*:|\bitems"?\s*:/;
const POD_STATUS = /\bqosClass"?\s*:/;

/** Whether the files are a dump of a real cluster, whose text must never enter a run. */
export async function isSnapshot(files: readonly (readonly [path: string, content: Blob])[]): Promise<boolean> {
  let left = MAX_CHECKED_BYTES;
  let hasPods = false;
  for (const [path, content] of files) {
    if (OTHER_FILE.test(path) || left <= 0) continue;
    const text = decodeText(new Uint8Array(await content.slice(0, left).arrayBuffer()));
    if (files.length === 1 && OWN_FORMAT.test(text.slice(0, 1_000))) return false;
    if (NODE_STATUS.test(text) && FROM_SERVER.test(text)) return true;
    hasPods ||= POD_STATUS.test(text);
    left -= content.size;
  }
  // The Nodes of a large dump may come later.
  return hasPods && left <= 0;
}
