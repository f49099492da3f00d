import { normalText } from '../../lib/decode-text.ts';
import { sortedStrings } from '../../lib/order.ts';
import { resolvePath } from '../../unix/file-system.ts';
import type { DrillFiles } from '../result.ts';
import { mayRunPods } from './custom-kinds.ts';

/** Documentation, backups, program code and binary files. Any other suffix may be that of a template. */
const OTHER_SUFFIXES = new Set(
  `md mdx markdown rst adoc html css scss log diff patch bak orig old rej swp disabled snap golden lock sum map csv sql xml
  js jsx mjs cjs ts tsx vue go py ipynb rb rs java kt cs php c h cpp sh bash bats ps1 proto pem key crt
  png jpg jpeg gif svg ico webp pdf woff woff2 ttf mp4 zip gz tgz tar jar class pyc o so dll exe wasm`.split(/\s+/),
);

export const isDataFile = (name: string): boolean => /\.(?:ya?ml|json)$|(?:^|\/)Kustomization$/i.test(name);

export const isChartArchive = (name: string): boolean => /\.(?:tgz|tar\.gz)$/.test(name);

/** Whether a file in a folder may be a manifest or a template of one. */
export function isDrillInputFile(name: string): boolean {
  const suffix = name.slice(name.lastIndexOf('.') + 1).toLowerCase();
  return (
    !OTHER_SUFFIXES.has(suffix) && !/~$|(?:^|\/)(?:README|NOTES|Makefile|Jenkinsfile|Tiltfile)(?:\.txt)?$/.test(name)
  );
}

const WORKLOAD_KIND =
  /\bkind["']? *[:=] *["']?(?:Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Pod|Service|\{\{|\$\{?\w+)(?!\w)/;

/** Whether a text, which need not be valid YAML, seems to define a workload or its Service. */
export function looksLikeWorkload(text: string): boolean {
  return text.split(/^---/m).some((document) => {
    const [kindLine, kind] = /^kind: *["']?(\w*).*/m.exec(document) ?? [];
    const group = /^apiVersion: *["']?([\w.-]+)\//m.exec(document)?.[1] ?? '';
    if (kind !== undefined && group.includes('.')) return mayRunPods(group, kind);
    return document.includes('apiVersion') && WORKLOAD_KIND.test(kindLine ?? document);
  });
}

export const isBelow = (folder: string, path: string): boolean => folder === '/' || `${path}/`.startsWith(`${folder}/`);

/** The input's files by absolute path, as kustomize needs them. */
export class InputFiles {
  readonly workingDirectory = '/';
  /** The paths that have been read. */
  readonly used = new Set<string>();
  lastRead = '';
  readonly #files: DrillFiles;
  readonly #keys: ReadonlyMap<string, string>;

  constructor(files: DrillFiles) {
    this.#files = files;
    this.#keys = new Map(sortedStrings(Object.keys(files)).map((key) => [resolvePath('/', key), key]));
  }

  /** The user's name of a file or folder. */
  nameOf(path: string): string {
    return this.#keys.get(path) ?? (path.slice(1) || '.');
  }

  has(path: string): boolean {
    return this.#keys.has(path);
  }

  below(folder: string): string[] {
    return [...this.#keys.keys()].filter((path) => path !== folder && isBelow(folder, path));
  }

  /** The exact content, which may be binary. */
  raw(path: string): string | undefined {
    return this.has(path) ? this.#files[this.nameOf(path)] : undefined;
  }

  read(path: string): string | undefined {
    const key = this.#keys.get(resolvePath('/', path));
    if (key === undefined) return undefined;
    this.lastRead = resolvePath('/', path);
    this.used.add(this.lastRead);
    return normalText(this.#files[key] ?? '');
  }

  list(folder: string): string[] | undefined {
    const names = this.below(folder).map((path) => path.slice(folder.length).replace(/^\//, '').split('/')[0] ?? '');
    return names.length === 0 ? undefined : [...new Set(names)];
  }
}
