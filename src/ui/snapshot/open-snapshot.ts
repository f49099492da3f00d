import { create } from 'zustand';
import type { JsonObject } from '../../lib/json.ts';
import { counted } from '../../observe/selectors/words.ts';
import { checkSize, snapshotPaths } from '../../snapshot/input.ts';
import { optionsOf } from '../session/options.ts';
import type { Page } from '../session/page.ts';
import { complain } from '../widgets/modal.tsx';
import type { ReadMessage, ReadRequest } from './read-worker.ts';

const WORKER_FAILED =
  "The snapshot couldn't be read. The file may have changed or be too large for this browser, or the reader failed to load.";

interface Reading {
  /** From 0 to 1. Undefined while the text is being parsed. */
  readonly share?: number;
  cancel(): void;
}

export const useReading = create<{ readonly reading?: Reading | undefined }>()(() => ({}));

/** Replaces the page's run with the snapshot and shows its summary. A failure or a cancellation leaves the run alone. */
export async function openSnapshot(page: Page, files: ReadRequest): Promise<void> {
  const { run } = page.state.getState();
  if (run === undefined) return;
  run.view.getState().set({ dialog: 'snapshot', toast: undefined });
  try {
    const topology = await readInWorker(files);
    if (topology === undefined || page.state.getState().run !== run) return;
    const options = optionsOf(1, topology, page.hasGateway);
    history.replaceState(null, '', location.pathname + location.search);
    void page.open(options);
    const opened = page.state.getState().run;
    opened?.view.getState().set({ dialog: 'snapshot-summary', mode: 'machines' });
    // A title makes the run worth saving, so a reload offers to continue it.
    opened?.work.setTitle(`Snapshot with ${counted(Number(topology['workers']), 'node')}`);
  } catch (error) {
    complain(run, error);
  }
}

/** Resolves to undefined if the user cancels, or opens other files in the meantime. */
function readInWorker(files: ReadRequest): Promise<JsonObject | undefined> {
  useReading.getState().reading?.cancel();
  const paths = new Set(snapshotPaths(files.map(([path]) => path)));
  const request = files.filter(([path]) => paths.has(path));
  checkSize(request.reduce((bytes, [, { size }]) => bytes + size, 0));
  const worker = new Worker(new URL('./read-worker.ts', import.meta.url), { type: 'module', name: 'snapshot' });
  return new Promise((resolve, reject) => {
    const end = (result?: JsonObject | Error): void => {
      worker.onmessage = null;
      worker.terminate();
      useReading.setState({ reading: undefined });
      if (result instanceof Error) reject(result);
      else resolve(result);
    };
    const cancel = (): void => end();
    useReading.setState({ reading: { cancel } });
    worker.onerror = () => end(new Error(WORKER_FAILED));
    worker.onmessage = ({ data }: MessageEvent<ReadMessage>) => {
      if ('share' in data) useReading.setState({ reading: { share: data.share, cancel } });
      else end('problem' in data ? new Error(data.problem) : data.topology);
    };
    worker.postMessage(request);
  });
}
