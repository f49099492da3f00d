import { isObject, readJson } from '../../../lib/json.ts';
import { parseYaml, YamlError } from '../../../lib/yaml/index.ts';
import type { Task } from '../../../unix/task.ts';
import { list, record, type Config } from '../../common/config-values.ts';
import { filesLike } from '../../common/files-like.ts';

export interface DataSource {
  readonly id: number;
  readonly uid: string;
  readonly name: string;
  readonly type: string;
  readonly url: string;
  readonly access: string;
  readonly isDefault: boolean;
}

/** A dashboard as its author wrote it. Only the name and the title are checked. */
export type Dashboard = Config & { readonly uid: string; readonly title: string };

interface Contents {
  readonly sources: readonly DataSource[];
  readonly dashboards: readonly Dashboard[];
}

const FILE = '/var/lib/grafana/grafana.db';
const PROVISIONING = '/etc/grafana/provisioning';

/** Data sources and dashboards: those that users saved, and those of provisioning files. */
export class Store {
  readonly #task: Task;
  #contents: Contents;

  /** Throws FileError if the user cannot write. */
  constructor(task: Task) {
    this.#task = task;
    const saved = task.fs.kind(FILE) === 'file' ? readJson(task.fs.read(FILE)) : undefined;
    this.#contents = isObject(saved) ? (saved as unknown as Contents) : { sources: [], dashboards: [] };
    this.#save(this.#contents);
    const from = task.vars.get('GF_PATHS_PROVISIONING') ?? PROVISIONING;
    for (const config of this.#configs(`${from}/datasources`))
      for (const source of list(config['datasources'])) this.addSource(record(source));
    for (const config of this.#configs(`${from}/dashboards`))
      for (const provider of list(config['providers'])) {
        const { path = '', folder = path } = record(record(provider)['options']);
        for (const file of filesLike(task, `${String(folder)}/*.json`)) this.addDashboard(readJson(task.fs.read(file)));
      }
  }

  *#configs(folder: string): Iterable<Config> {
    for (const file of [...filesLike(this.#task, `${folder}/*.yaml`), ...filesLike(this.#task, `${folder}/*.yml`)])
      try {
        yield record(parseYaml(this.#task.fs.read(file)));
      } catch (error) {
        if (!(error instanceof YamlError)) throw error;
      }
  }

  get sources(): readonly DataSource[] {
    return this.#contents.sources;
  }

  get dashboards(): readonly Dashboard[] {
    return this.#contents.dashboards;
  }

  #save(contents: Contents): void {
    this.#contents = contents;
    this.#task.fs.write(FILE, JSON.stringify(contents));
  }

  /** A source with a known name replaces the old one. */
  addSource(given: Config): DataSource {
    const { sources } = this.#contents;
    const name = String(given['name'] ?? '');
    const old = sources.find((each) => each.name === name);
    const source: DataSource = {
      id: old?.id ?? sources.length + 1,
      uid: String(given['uid'] ?? old?.uid ?? this.#task.env.random.hex(14)),
      name,
      type: String(given['type'] ?? 'prometheus'),
      url: String(given['url'] ?? ''),
      access: String(given['access'] ?? 'proxy'),
      isDefault: given['isDefault'] === true || sources.length === 0,
    };
    this.#save({ ...this.#contents, sources: [...sources.filter((each) => each !== old), source] });
    return source;
  }

  /** Returns undefined if it has no title. */
  addDashboard(given: unknown): Dashboard | undefined {
    const { title, uid } = record(given);
    if (typeof title !== 'string' || title === '') return undefined;
    const { dashboards } = this.#contents;
    const old = dashboards.find((each) => each.uid === uid || (uid === undefined && each.title === title));
    const known = typeof uid === 'string' && uid !== '' ? uid : (old?.uid ?? this.#task.env.random.hex(14));
    const dashboard = { ...record(given), title, uid: known };
    this.#save({ ...this.#contents, dashboards: [...dashboards.filter((each) => each !== old), dashboard] });
    return dashboard;
  }

  /** The source that a panel names by its uid, name or type. Without a name: the default one. */
  sourceFor(wanted: unknown): DataSource | undefined {
    const name = isObject(wanted) ? (wanted['uid'] ?? wanted['type']) : wanted;
    return (
      this.sources.find(({ uid, name: own, type }) => [uid, own, type].includes(String(name))) ??
      this.sources.find(({ isDefault }) => isDefault) ??
      this.sources[0]
    );
  }
}
