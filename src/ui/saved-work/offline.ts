// The page sets the pace of the offline copy. A browser ends a service worker's long events, so each step is a short one.
import { create } from 'zustand';
import { device, isSmallDevice } from '../session/device.ts';
import { recall, remember } from '../base/remembered.ts';

/** The part of the build that works without a network. `loaded`: the files that the page has used so far, and the rest follows. */
export type OfflineState = 'none' | 'loaded' | 'whole' | 'failed';
export const useOffline = create<OfflineState>()(() => 'none');

/** Asks the service worker (workers/offline.ts) to keep the files that cost no download, and then to download about `bytes` more. */
export interface Step {
  /** The addresses of the files that the page has loaded. */
  readonly loaded: readonly string[];
  readonly bytes: number;
}

export interface StepResult {
  readonly state: Exclude<OfflineState, 'none'>;
  /** The size of the downloaded files. */
  readonly bytes: number;
  /** The kept part of the build's files, from 0 to 1. */
  readonly part: number;
  /** Why the step failed. */
  readonly cause?: string;
}

/** Milliseconds after the boot. The random part keeps the students of a class apart. */
const START_DELAY = 30_000;
const START_SPREAD = 120_000;
/** Bytes, before compression. */
const BYTES_PER_SECOND = 100_000;
const STEP_BYTES = 400_000;
const HURRIED_STEP_BYTES = 4_000_000;
/** Milliseconds after a step that has failed, or has got no answer. */
const RETRY = 180_000;
const NO_RESPONSE = "The server isn't responding.";
const CHOICE = 'offline';

export interface OfflineCopy {
  /** Undefined: no service worker has answered. */
  readonly last?: StepResult;
  /** The page may download the whole build. Undefined: it must ask first. */
  readonly isWanted: boolean | undefined;
  /** The user has given this answer. */
  readonly isChosen: boolean;
  /** `hurried`: the user waits for the copy. */
  readonly pace: 'waiting' | 'slow' | 'hurried';
}

export const useOfflineCopy = create<OfflineCopy>()(() => ({ ...firstChoice(), pace: 'waiting' }));

function firstChoice(): Pick<OfflineCopy, 'isWanted' | 'isChosen'> {
  const choice = recall(CHOICE);
  if (choice !== undefined) return { isWanted: choice === 'true', isChosen: true };
  const { connection } = device();
  return { isWanted: isSmallDevice() || connection?.saveData === true ? undefined : true, isChosen: false };
}

export function chooseOffline(isWanted: boolean, pace: OfflineCopy['pace'] = 'slow'): void {
  remember(CHOICE, String(isWanted));
  useOfflineCopy.setState({ isWanted, isChosen: true, pace });
  void step();
}

const scriptUrl = (): URL => new URL('offline.js', document.baseURI);
const loadedFiles = (): string[] => performance.getEntriesByType('resource').map(({ name }) => name);

let isStarted = false;

/** Keeps the page for visits without a network. Needs a build, and a browser that allows service workers here. */
export function keepForOffline(): void {
  if (isStarted || !import.meta.env.PROD || !('serviceWorker' in navigator)) return;
  isStarted = true;
  const { serviceWorker } = navigator;
  const begin = (): void => {
    // The page also works without a service worker. "Files" then says that there is no copy.
    serviceWorker.register(scriptUrl()).catch(() => undefined);
    void step();
  };
  begin();
  addEventListener('online', begin);
  serviceWorker.addEventListener('controllerchange', () => void step());
  const startDownload = (): void => {
    if (useOfflineCopy.getState().pace !== 'waiting') return;
    useOfflineCopy.setState({ pace: 'slow' });
    void step();
  };
  setTimeout(startDownload, START_DELAY + Math.random() * START_SPREAD);
}

/** The newest step replaces an earlier one. */
let pending: { readonly port: MessagePort; timer: number } | undefined;

async function step(): Promise<void> {
  const { active } = await navigator.serviceWorker.ready;
  const { isWanted, pace } = useOfflineCopy.getState();
  const bytes = isWanted !== true || pace === 'waiting' ? 0 : pace === 'slow' ? STEP_BYTES : HURRIED_STEP_BYTES;
  const { port1, port2 } = new MessageChannel();
  const stepAfter = (delay: number): number => window.setTimeout(() => void step(), delay);
  pending?.port.close();
  clearTimeout(pending?.timer);
  const own = (pending = { port: port1, timer: stepAfter(RETRY) });
  port1.onmessage = ({ data: last }: MessageEvent<StepResult | string>) => {
    // The service worker of an older version knows no steps. Its successor causes `controllerchange`.
    if (typeof last === 'string') return;
    useOfflineCopy.setState({ last });
    useOffline.setState(last.state === 'loaded' && isWanted !== true ? 'none' : last.state, true);
    if (last.state === 'failed') return;
    clearTimeout(own.timer);
    if (last.state === 'loaded' && bytes > 0)
      own.timer = stepAfter(pace === 'slow' ? (1_000 * last.bytes) / BYTES_PER_SECOND : 0);
  };
  active?.postMessage({ loaded: loadedFiles(), bytes } satisfies Step, [port2]);
}

/**
 * Downloads the whole build at full speed, without changing the user's choice. `cached`: it is only in the HTTP cache, where files
 * can expire. Throws an error that names the cause.
 */
export async function downloadBuild(onProgress: (part: number) => void): Promise<'kept' | 'cached'> {
  // Plain HTTP has no service workers, and a browser's settings can block them.
  const worker = (await newestServiceWorker().catch(() => undefined)) ?? new Worker(scriptUrl());
  try {
    for (let isWhole = false; !isWhole;) {
      const { state, part, cause } = await hurriedStep(worker);
      if (state === 'failed') throw new Error(cause ?? NO_RESPONSE);
      onProgress(part);
      isWhole = state === 'whole';
    }
    return worker instanceof Worker ? 'cached' : 'kept';
  } finally {
    if (worker instanceof Worker) worker.terminate();
  }
}

/** An older one would report on its own build. */
async function newestServiceWorker(): Promise<ServiceWorker | null> {
  const registration = await navigator.serviceWorker.register(scriptUrl());
  // Without a network, the copy may be whole already.
  if (registration.active) await registration.update().catch(() => undefined);
  const { installing } = registration;
  if (installing === null) return registration.waiting ?? registration.active;
  await new Promise((resolve) => installing.addEventListener('statechange', resolve));
  return installing.state === 'redundant' ? null : installing;
}

function hurriedStep(worker: Worker | ServiceWorker): Promise<StepResult> {
  const { port1, port2 } = new MessageChannel();
  return new Promise<StepResult>((resolve, reject) => {
    const fail = (): void => reject(new Error(NO_RESPONSE));
    setTimeout(fail, RETRY);
    worker.onerror = fail;
    port1.onmessage = ({ data }: MessageEvent<StepResult | string>) =>
      typeof data === 'string' ? fail() : resolve(data);
    worker.postMessage({ loaded: loadedFiles(), bytes: HURRIED_STEP_BYTES } satisfies Step, [port2]);
  }).finally(() => port1.close());
}
