import type { Kind } from '../../api/kind.ts';

interface Served {
  readonly kind: Kind;
}

/** The resources of one server: the built-in ones, and the custom ones whose definitions it has read from etcd. */
export class Registry<Resource extends Served> {
  /** Grows with each change, so that documents about the resources can be kept. */
  generation = 0;
  /** The sets of rules that the server has loaded late. */
  readonly loaded = new Set<string>();
  readonly #builtIn: readonly Resource[];
  /** By the name of their definition. */
  readonly #custom = new Map<string, readonly Resource[]>();
  #all: readonly Resource[] = [];
  #byPath = new Map<string, Resource>();
  #groupVersions = new Set<string>();

  constructor(builtIn: readonly Resource[]) {
    this.#builtIn = builtIn;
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

  /** Replaces the resources of a definition. A built-in group and version gets no further resource. */
  setCustom(name: string, resources: readonly Resource[]): void {
    const isBuiltIn = ({ kind: { group, version } }: Resource): boolean =>
      this.#builtIn.some(({ kind }) => kind.group === group && kind.version === version);
    const own = resources.filter((resource) => !isBuiltIn(resource));
    if (own.length === 0) this.#custom.delete(name);
    else this.#custom.set(name, own);
    this.#index();
  }

  #index(): void {
    this.generation++;
    this.#all = [...this.#builtIn, ...[...this.#custom.values()].flat()];
    this.#byPath = new Map(
      this.#all.map((each) => [`${each.kind.group}/${each.kind.version}/${each.kind.plural}`, each]),
    );
    this.#groupVersions = new Set(this.#all.map(({ kind }) => `${kind.group}/${kind.version}`));
  }
}
