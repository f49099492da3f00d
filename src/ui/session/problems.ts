// Errors that no panel shows. They belong to the whole page, so they outlast a run.
import { create } from 'zustand';
import { messageOf } from './messages.ts';
import { checkForUpdate } from './update.ts';

export interface Problem {
  readonly text: string;
  readonly detail: string;
}

export const useProblems = create<readonly Problem[]>()(() => []);

/** The card names this many problems. The browser's console has all of them. */
const MAX_SHOWN = 3;
const told = new Set<string>();

/** Tells the user once, even if the error comes again in every frame. `isAnswer`: the user has just pressed a button and waits for this. */
export function reportProblem(text: string, error: unknown, isAnswer = false): void {
  const detail = messageOf(error);
  if (told.has(text + detail) && !isAnswer) return;
  told.add(text + detail);
  logError(new Error(`${text} ${detail}`, { cause: error }));
  useProblems.setState(
    (all) =>
      (all.length >= MAX_SHOWN && !isAnswer) || all.some((one) => one.text === text) ? all : [...all, { text, detail }],
    true,
  );
}

let isLogging = false;

/** The console and the browser tests see a handled error as an uncaught one. */
export function logError(error: unknown): void {
  isLogging = true;
  reportError(error);
  isLogging = false;
}

export const CHECK_CONNECTION = 'Part of the page could not be loaded. Check your connection and try again.';

export function reportUnexpected(error: unknown): void {
  const text = isLoadError(error)
    ? CHECK_CONNECTION
    : 'An unexpected error occurred. Your last action may not have taken effect.';
  reportProblem(text, error);
}

/** The words of Chromium and Firefox, of Safari, and of Vite. */
export function isLoadError(error: unknown): boolean {
  return /dynamically imported module|Importing a module script|Unable to preload/.test(messageOf(error));
}

/** Monaco and `fetch` cancel work with an error. The browser delays sizes to the next frame, and hides the errors of foreign scripts. */
const HARMLESS = /^(?:Canceled|AbortError)\b|ResizeObserver loop|^Script error|-extension:\/\/|webkit-masked-url:/;

/** The last listeners: they get each error that no code has handled. */
export function listenForErrors(): void {
  const hear = (error: unknown, file = ''): void => {
    const text = error instanceof Error ? `${error.name} ${error.message} ${error.stack}` : String(error);
    if (!isLogging && !HARMLESS.test(`${text} ${file}`)) reportUnexpected(error);
  };
  addEventListener('error', ({ error, message, filename }) => hear(error ?? message, filename));
  addEventListener('unhandledrejection', ({ reason }) => hear(reason));
  // Vite reports every failed import, including those that the caller handles.
  addEventListener('vite:preloadError', () => void checkForUpdate());
}
