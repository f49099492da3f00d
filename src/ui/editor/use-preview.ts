import { useEffect, useRef, useState } from 'react';
import type { Preview, PreviewRequest } from './render-preview.ts';

interface PreviewState extends Preview {
  readonly isSlow?: boolean;
  /** The text comes from an earlier render. */
  readonly isOutdated?: boolean;
}

const TYPING_PAUSE_MS = 150;
const SLOW_AFTER_MS = 500;
const WORKER_FAILED =
  'The preview failed to load or run. Edit the file to retry, or use helm template in the terminal.';

/** Renders in a worker, so that a slow template blocks neither typing nor the cluster. */
export function usePreview(request: PreviewRequest): PreviewState {
  const [preview, setPreview] = useState<PreviewState>({ isSlow: true });
  const idle = useRef<Worker>(undefined);
  useEffect(() => {
    let busy: Worker | undefined;
    const finish = (result: Preview): void => {
      clearTimeout(slow);
      setPreview(({ text }) => ({ text, ...result, isOutdated: result.text === undefined }));
    };
    const slow = setTimeout(() => setPreview(({ text }) => ({ text, isSlow: true, isOutdated: true })), SLOW_AFTER_MS);
    const pause = setTimeout(() => {
      busy = idle.current ?? new Worker(new URL('./preview-worker.ts', import.meta.url), { type: 'module' });
      idle.current = undefined;
      busy.onerror = () => finish({ error: WORKER_FAILED });
      busy.onmessage = ({ data }: MessageEvent<Preview>) => {
        idle.current = busy;
        busy = undefined;
        finish(data);
      };
      busy.postMessage(request);
    }, TYPING_PAUSE_MS);
    return () => {
      clearTimeout(pause);
      clearTimeout(slow);
      // Terminating the worker is the only way to cancel an outdated render.
      busy?.terminate();
    };
  }, [request]);
  useEffect(() => () => idle.current?.terminate(), []);
  return preview;
}
