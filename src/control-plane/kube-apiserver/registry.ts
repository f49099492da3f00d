import type { Kind } from '../../api/kind.ts';
import { KINDS, REVIEW_KINDS } from '../../api/kinds/index.ts';
import { methodNotAllowed, notFound } from '../../api/status.ts';
import type { RequestInfo } from './request-info.ts';

interface Served {
  readonly kind: Kind;
}

const BUILT_IN = new Set([...KINDS, ...REVIEW_KINDS].map(({ group, version }) => `${group}/${version}`));

/** Upstream answers other paths below a custom group without a Status. Throws ApiError. */
export function isCustomPath(resource: Served | undefined, info: RequestInfo): boolean {
  if (resource === undefined) return false;
  const { kind } = resource;
  const { namespace, name, verb, subresource } = info;
  const isInScope = kind.namespaced ? namespace !== '' || verb === 'list' || verb === 'watch' : namespace === '';
  if (!isInScope || subresource === '') return isInScope;
  const found = kind.subresources.find((each) => each.name === subresource);
  if (found === undefined) throw notFound(kind, name);
  if (!found.verbs.some((each) => each === verb)) throw methodNotAllowed(kind, verb);
  return true;
}

/** The resources of one server: the built-in ones, and the custom ones whose definitions it has read from etcd. */
export class Registry<Resource extends Served> {
  /** The sets of rules that the server has loaded late. */
  readonly loaded = new Set<string>();
  readonly builtIn: readonly Resource[];
  /** By the name of their definition. */
  readonly #custom = new Map<string, readonly Resource[]>();
  #all: readonly Resource[] = [];
  #byPath = new Map<string, Resource>();
  #groupVersions = new Set<string>();

  constructor(builtIn: readonly Resource[]) {
    this.builtIn = builtIn;
    this.#index();
  }

  get all(): readonly Resource[] {
    return this.#all;
  }

  find(group: string, version: string, plural: string): Resource | undefined {
    return this.#byPath.get(`${group}/${version}/${plural}`);
  }

  serves(group: string, version: string): boolean {
    return this.#groupVersions.has(`${group}/${version}`);
  }

  isBuiltIn(group: string, version: string): boolean {
    return BUILT_IN.has(`${group}/${version}`);
  }

  /** Replaces the resources of a definition. A built-in group and version gets no further resource. */
  setCustom(name: string, resources: readonly Resource[]): void {
    const own = resources.filter(({ kind }) => !this.isBuiltIn(kind.group, kind.version));
    if (own.length === 0) this.#custom.delete(name);
    else this.#custom.set(name, own);
    this.#index();
  }

  #index(): void {
    this.#all = [...this.builtIn, ...[...this.#custom.values()].flat()];
    this.#byPath = new Map(
      this.#all.map((each) => [`${each.kind.group}/${each.kind.version}/${each.kind.plural}`, each]),
    );
    this.#groupVersions = new Set(this.#all.map(({ kind }) => `${kind.group}/${kind.version}`));
  }
}
