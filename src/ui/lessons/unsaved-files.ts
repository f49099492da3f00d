import type { Files } from '../session/laptop-files.ts';

/** `kubectl edit` uses absolute paths, and Show me sets drafts aside as `my-NAME`. Neither is a file of the lesson. */
export const unsavedFiles = (drafts: Files): [path: string, text: string][] =>
  [...drafts].filter(([path]) => !/^\/|(^|\/)my-[^/]*$/.test(path));
