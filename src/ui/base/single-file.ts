/** What the single file's loader (ui/single-file) gives to the code that it unpacks. The build inserts the calls of the first three. */
export interface FileRuntime {
  readonly import: (name: string) => Promise<unknown>;
  readonly Worker: typeof Worker;
  readonly addStyles: (names: readonly string[]) => Promise<void>;
  readonly read: (name: string) => Promise<string>;
}

export interface PageFile extends FileRuntime {
  /** The file's own HTML, without its contents. */
  readonly source: Blob;
  /** The JSON for `parseContents`, or an empty string. */
  readonly contents: string;
}

/** Undefined on the site. */
export const singleFile = (globalThis as { kubariumFile?: PageFile }).kubariumFile;

/** The single file's address may contain a local path or a course platform's token, so its links are only the part from `#` on. */
export const linkWith = (fragment: string, page = ''): string =>
  singleFile ? `#${fragment}` : new URL(`${page}#${fragment}`, location.href).href;
