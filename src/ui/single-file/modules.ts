// Loads the site's ES modules from the archive. Each thread makes its own URLs, because a worker under file:// can't import the page's.

export interface Files {
  readonly names: ReadonlySet<string>;
  readonly read: (name: string) => Promise<string>;
  /** Only the page shows pictures. */
  readonly pictureUrl?: (name: string) => string;
}

export const WORKER_SCHEME = 'kubarium:';

// The hash in each file's name keeps ordinary strings from matching these.
const STATIC_IMPORT = /\bimport(?:(\{[^}]*\})from)?"\.\/([\w.-]+\.js)"/g;
const REFERENCE = /\b(import|new URL)\(["`](?:\.\/)?([\w.-]+\.(?:js|webp))["`]/g;

export function memoize<T>(create: (name: string) => T): (name: string) => T {
  const created = new Map<string, T>();
  return (name) => {
    const value = created.get(name) ?? create(name);
    created.set(name, value);
    return value;
  };
}

export const blobUrl = (code: string): string => URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
export const dataUrl = (code: string): string => `data:text/javascript,${encodeURIComponent(code)}`;

/** A module's code with everything linked except its static imports, and the names of those. */
async function readModule({ names, read, pictureUrl }: Files, name: string) {
  const code = (await read(name)).replace(REFERENCE, (whole, keyword: string, file: string) => {
    if (!names.has(file)) return whole;
    if (keyword === 'import') return `kubariumFile.import("${file}"`;
    return `new URL("${file.endsWith('.js') ? WORKER_SCHEME + file : pictureUrl?.(file)}"`;
  });
  const imports = [...code.matchAll(STATIC_IMPORT)].map(([, , file = '']) => file).filter((file) => names.has(file));
  const link = (statement: (bindings: string, file: string) => string): string => {
    const linked = code.replace(STATIC_IMPORT, (whole, bindings: string | undefined, file: string) =>
      names.has(file) ? statement(bindings ?? '{}', file) : whole,
    );
    return `${linked}\n//# sourceURL=${name}`;
  };
  return { imports, link };
}

/** A module needs the URLs of its imports first, so the build rejects import cycles. */
export function blobImporter(files: Files): (name: string) => Promise<unknown> {
  const urlOf = memoize(async (name): Promise<string> => {
    const { imports, link } = await readModule(files, name);
    const urls = await Promise.all(imports.map(urlOf));
    return blobUrl(link((bindings, file) => `import${bindings}from"${urls[imports.indexOf(file)]}"`));
  });
  return async (name) => import(/* @vite-ignore */ await urlOf(name));
}

/**
 * For WebKit, whose workers can't read any Blob under file://. A data URL would have to contain the URLs of all its imports, so they
 * become constants instead. That is only correct because no module reassigns what it exports.
 */
export function dataImporter(files: Files): (name: string) => Promise<unknown> {
  const kubariumModules: Record<string, unknown> = {};
  Object.assign(globalThis, { kubariumModules });
  const read = memoize((name) => readModule(files, name));
  const load = memoize(async (name): Promise<unknown> => {
    const { imports, link } = await read(name);
    await Promise.all(imports.map(read));
    for (const file of imports) kubariumModules[file] = await load(file);
    const code = link((bindings, file) => `const${bindings.replaceAll(' as ', ':')}=kubariumModules["${file}"]`);
    return import(/* @vite-ignore */ dataUrl(code));
  });
  return load;
}
