// The single file's inline script. It unpacks the archive that follows it in the HTML, and starts the page.
// scripts/plugins/single-file.mjs writes that archive.
import { must } from '../../lib/assert.ts';
import { CONTENTS_ID } from '../../lib/carried-contents.ts';
import type { FileRuntime, PageFile } from '../base/single-file.ts';
import { FRAME_SCRIPT_HASH } from '../browser/page-frame/script-hash.ts';
import { hostPolicyProblem } from './host-policy.ts';
import { blobImporter, blobUrl, memoize, type Files } from './modules.ts';
import { serveFiles, startWorker, workerClass } from './workers.ts';

interface Index {
  readonly ranges: readonly (readonly [string, readonly [number, number]])[];
  readonly entry: string;
  /** The HTML before the archive. Reading it from the document would include whatever extensions have added. */
  readonly head: string;
}

const LENGTH_BYTES = 4;

function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < binary.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

async function unpack(parts: readonly Element[]): Promise<Index & { readonly files: Files }> {
  const packed = new ReadableStream<BufferSource>({
    start(stream) {
      for (const part of parts) stream.enqueue(decodeBase64(part.textContent));
      stream.close();
    },
  });
  const bytes = await new Response(packed.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
  const length = new DataView(bytes).getUint32(0);
  const index = JSON.parse(new TextDecoder().decode(new Uint8Array(bytes, LENGTH_BYTES, length))) as Index;
  const ranges = new Map(index.ranges);
  const data = new Uint8Array(bytes, LENGTH_BYTES + length);
  const bytesOf = (name: string) => data.subarray(...must(ranges.get(name), name));
  const files: Files = {
    names: new Set(ranges.keys()),
    read: async (name) => new TextDecoder().decode(bytesOf(name)),
    pictureUrl: (name) => URL.createObjectURL(new Blob([bytesOf(name)], { type: 'image/webp' })),
  };
  return { ...index, files };
}

function createRuntime(files: Files, loader: string): FileRuntime {
  const addStyle = memoize(async (path) => {
    const style = document.head.appendChild(document.createElement('style'));
    style.textContent = await files.read(path.replace('./', ''));
  });
  return {
    read: files.read,
    import: blobImporter(files),
    Worker: workerClass({ names: files.names, loader }, blobUrl(loader), (port) => serveFiles(files, port)),
    addStyles: async (paths) => void (await Promise.all(paths.filter((path) => path.endsWith('.css')).map(addStyle))),
  };
}

/** The file's policy allows scripts from data URLs for `dataImporter`. On a web server, where a login is at stake, a second one forbids them. */
function tightenPolicy(): void {
  if (location.protocol === 'file:') return;
  const content = `script-src ${FRAME_SCRIPT_HASH} blob: 'wasm-unsafe-eval'; worker-src blob:`;
  document.head.append(
    Object.assign(document.createElement('meta'), { httpEquiv: 'Content-Security-Policy', content }),
  );
}

/** Shows the download's progress until the whole archive has arrived. */
async function receiveParts(): Promise<Element[]> {
  const parts = document.getElementsByClassName('archive');
  const progress = must(document.querySelector('progress'));
  const observer = new MutationObserver(() => (progress.value = parts.length));
  observer.observe(document.body, { childList: true });
  // Unlike DOMContentLoaded, this event also fires when the download is interrupted.
  await new Promise((resolve) => document.addEventListener('readystatechange', resolve));
  observer.disconnect();
  return [...parts];
}

async function startPage(loader: string): Promise<void> {
  tightenPolicy();
  const status = must(document.querySelector<HTMLElement>('#root p'));
  status.textContent = 'Loading the cluster';
  let problem = 'This file is incomplete or damaged. Download it again.';
  try {
    const [parts, blocked] = await Promise.all([receiveParts(), hostPolicyProblem()]);
    if (blocked !== undefined) {
      document.querySelector('progress')?.remove();
      status.style.cssText = 'max-width:36em;margin:auto';
      status.textContent = blocked;
      return;
    }
    const { files, entry, head } = await unpack(parts);
    const kubariumFile: PageFile = {
      ...createRuntime(files, loader),
      source: new Blob([head, ...parts.map((part) => part.outerHTML)]),
      contents: document.getElementById(CONTENTS_ID)?.textContent ?? '',
    };
    for (const part of parts) part.remove();
    Object.assign(globalThis, { kubariumFile });
    problem = "Kubarium couldn't start here. Try a recent browser. A downloaded copy can't report a score to a course.";
    await kubariumFile.import(entry);
  } catch (error) {
    status.textContent = problem;
    throw error;
  }
}

if (typeof document !== 'undefined') void startPage(must(document.currentScript).textContent);
else addEventListener('message', ({ data }) => void startWorker(data).catch(reportError), { once: true });
