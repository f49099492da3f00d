// Builds images from Dockerfiles, as a builder in the cloud does. Each RUN step runs with the programs of its base image.
import { PacedOutput, SCREEN_BURST } from '../../../unix/paced-output.ts';
import type { BuildAnswer, BuildRequest, BuildStep } from '../../../api/build.ts';
import { SECOND, type Env } from '../../../sim/env.ts';
import { ACCOUNT_FILES, distributionFiles, distributionOf } from '../../../unix/distribution.ts';
import { FileError, FileSystem } from '../../../unix/file-system.ts';
import { EMPTY_SOURCE } from '../../../unix/pipe.ts';
import {
  compiledProgram,
  lookUp,
  runTask,
  Task,
  type CommandTable,
  type ContainerContext,
} from '../../../unix/task.ts';
import { capabilitiesOf } from '../../../unix/capabilities.ts';
import { isAlpine, onAlpine } from '../../../images/linux/alpine.ts';
import type { BuiltImage } from '../../../oci/built-image.ts';
import { familyOf } from '../../../images/catalogue.ts';
import { customEntry } from '../../../oci/custom-image.ts';
import { formatReference, parseReference, type ImageConfig } from '../../../oci/image.ts';
import { contentOf } from '../../../images/contents.ts';
import { findRelease, type CatalogueEntry } from '../../../oci/releases.ts';
import { STAND_IN } from '../../../oci/stand-in-notice.ts';
import type { Uploads } from '../uploads.ts';
import { DockerfileError, expand, pairsOf, parseDockerfile, type Instruction } from './dockerfile.ts';
import { matching } from './context-files.ts';

const ROOT = '/var/lib/buildkit';

/** One `FROM` and the instructions after it. */
interface Stage {
  readonly name: string;
  readonly entry: CatalogueEntry | undefined;
  readonly context: ContainerContext;
  readonly own: CommandTable;
  /** Files of the base image. */
  readonly files: Readonly<Record<string, string>>;
  readonly root: string;
  readonly vars: Map<string, string>;
  /** Commands of the base image that start a stand-in. */
  readonly standIns: readonly string[];
  config: ImageConfig;
  /** A step of the stage was not executed, so files may be missing. */
  incomplete: boolean;
}

class BuildError extends Error {
  override readonly name = 'BuildError';
}

export async function build(env: Env, uploads: Uploads, request: BuildRequest): Promise<BuildAnswer> {
  const steps: BuildStep[] = [];
  const id = env.choices.stream('build').hex(8);
  try {
    const instructions = parseDockerfile(request.dockerfile);
    const given = new Map(Object.entries(request.args));
    const builder = new Builder(env, uploads, new Map(Object.entries(request.files)), `${ROOT}/${id}`, given);
    for (const instruction of instructions) {
      const startedAt = env.uptime();
      const output: string[] = [];
      const isLayer = LAYERS.has(instruction.name);
      if (isLayer) builder.title = instruction.line;
      builder.notExecuted = undefined;
      const last = builder.stages.at(-1);
      if (request.target !== undefined && instruction.name === 'FROM' && last?.name === request.target) break;
      try {
        await builder.follow(instruction, (text) => void output.push(text));
      } finally {
        if (isLayer) {
          const stage = builder.stages.at(-1)?.name ?? '0';
          const { title, notExecuted } = builder;
          const step = { title, took: env.uptime() - startedAt, output: output.join(''), stage };
          steps.push(notExecuted === undefined ? step : { ...step, notExecuted });
        }
      }
    }
    const image = builder.image(request.image);
    const bytes = image.release.layers.reduce((sum, size) => sum + size, 0);
    const standIn = builder.standIn();
    return { steps, image, bytes, ...(standIn === undefined ? {} : { standIn }) };
  } catch (error) {
    if (!(error instanceof BuildError || error instanceof DockerfileError || error instanceof FileError)) throw error;
    return { steps, problem: error.message };
  } finally {
    for (const path of env.disk.list(`${ROOT}/${id}/`)) env.disk.remove(path);
  }
}

/** Instructions that take time. */
const LAYERS = new Set(['ADD', 'COPY', 'FROM', 'RUN', 'WORKDIR']);
/** Bytes per second of a download. */
const RATE = 50_000_000;

class Builder {
  readonly stages: Stage[] = [];
  title = '';
  /** The reason why the present step was not executed. */
  notExecuted: string | undefined;
  readonly #env: Env;
  readonly #uploads: Uploads;
  readonly #files: ReadonlyMap<string, string>;
  readonly #root: string;
  readonly #given: ReadonlyMap<string, string>;
  /** Of the ARG instructions before the first FROM. */
  readonly #global = new Map<string, string>();

  constructor(
    env: Env,
    uploads: Uploads,
    files: ReadonlyMap<string, string>,
    root: string,
    given: ReadonlyMap<string, string>,
  ) {
    this.#env = env;
    this.#uploads = uploads;
    this.#files = files;
    this.#root = root;
    this.#given = given;
  }

  get #stage(): Stage {
    const stage = this.stages.at(-1);
    if (stage === undefined) throw new BuildError('no build stage in current context');
    return stage;
  }

  #skip(reason: string): void {
    this.notExecuted ??= reason;
    this.#stage.incomplete = true;
  }

  async follow(instruction: Instruction, say: (text: string) => void): Promise<void> {
    const { name, text, words } = instruction;
    if (name === 'FROM') return this.#from(text);
    if (name === 'ARG') return this.#argument(text);
    const stage = this.#stage;
    const { vars } = stage;
    const value = expand(text, vars).replace(/^(["'])(.*)\1$/, '$2');
    // The wrapper scripts of Maven and Gradle download the tool first.
    const plain = (line: string): string => line.replace(/\.\/mvnw\b/g, 'mvn').replace(/\.\/gradlew\b/g, 'gradle');
    const shell = (line: string): readonly string[] => ['/bin/sh', '-c', plain(line)];
    switch (name) {
      case 'RUN':
        return this.#run(
          stage,
          instruction.document === undefined ? (words ?? shell(text)) : shell(instruction.document),
          say,
        );
      case 'COPY':
      case 'ADD':
        return this.#copy(stage, instruction);
      case 'ENV':
        for (const [key, raw] of pairsOf(text)) vars.set(key, expand(raw, vars));
        stage.config = { ...stage.config, env: { ...stage.config.env, ...Object.fromEntries(pairsOf(value)) } };
        return;
      case 'WORKDIR': {
        const path = value.startsWith('/') ? value : `${(stage.config.workingDir ?? '').replace(/\/$/, '')}/${value}`;
        stage.config = { ...stage.config, workingDir: path };
        makeParents(stage.context.fs, `${path}/`);
        return;
      }
      case 'CMD':
        stage.config = { ...stage.config, cmd: words ?? shell(text) };
        return;
      case 'ENTRYPOINT': {
        // The base image's arguments belong to its own entry point.
        const { cmd: _, ...rest } = stage.config;
        stage.config = { ...rest, entrypoint: words ?? shell(text) };
        return;
      }
      case 'EXPOSE': {
        const ports = value.split(/\s+/).flatMap((word) => /^(\d+)(?:\/tcp)?$/.exec(word)?.[1] ?? []);
        const earlier = stage.config.ports?.replace(/^(?:-|ends)$/, '') ?? '${PORT}';
        stage.config = { ...stage.config, ports: [earlier, ...ports].join(' ') };
        return;
      }
      case 'USER':
        stage.config = { ...stage.config, user: value.split(':')[0] ?? '' };
        return;
      default:
        return;
    }
  }

  #argument(text: string): void {
    const [name = '', initial = ''] = text.split(/=([\s\S]*)/);
    const stage = this.stages.at(-1);
    const vars = stage?.vars ?? this.#global;
    const value =
      this.#given.get(name) ??
      (text.includes('=') ? expand(initial.replace(/^(["'])(.*)\1$/, '$2'), vars) : this.#global.get(name));
    if (value !== undefined) vars.set(name, value);
  }

  async #from(text: string): Promise<void> {
    const [, source = '', name = String(this.stages.length)] =
      /^(\S+)(?:\s+AS\s+(\S+))?/i.exec(expand(text, this.#global)) ?? [];
    const earlier = this.stages.find((stage) => stage.name === source);
    const entry = earlier === undefined && source !== 'scratch' ? this.#entry(source) : earlier?.entry;
    const bytes = earlier === undefined ? (entry?.release.layers ?? []).reduce((sum, size) => sum + size, 0) : 0;
    await this.#env.sleep(Math.round((bytes * SECOND) / RATE));
    const { config = {}, program = '' } = entry?.family ?? {};
    const distribution =
      entry && distributionOf(entry.family.repository, entry.release.tags[0] ?? '', entry.release.version);
    const system = distribution === undefined ? {} : distributionFiles(...distribution);
    const image = entry && (await contentOf(this.#env, program));
    const files = { ...system, ...config.files };
    const content = image && isAlpine({ files }) ? onAlpine(image) : image;
    const root = `${this.#root}/${this.stages.length}`;
    const lower = new Map(Object.entries({ ...ACCOUNT_FILES, ...content?.files, ...files }));
    lower.set('/etc/resolv.conf', this.#env.disk.read('/etc/resolv.conf') ?? '');
    const fs = new FileSystem(this.#env.disk, root, lower, []);
    if (earlier !== undefined)
      for (const [path, file] of filesIn(earlier)) {
        makeParents(fs, path);
        fs.write(path, file);
      }
    const own = content?.commands ?? {};
    const vars = new Map(Object.entries(earlier?.config.env ?? config.env ?? {}));
    const { files: _, ...settings } = earlier?.config ?? config;
    const env = this.#env;
    const context: ContainerContext = {
      env,
      fs,
      hostname: 'buildkitsandbox',
      ...(entry === undefined ? {} : { version: entry.release.version }),
      capabilities: capabilitiesOf(false, {}, 0),
      commands: { ...own, ...earlier?.context.commands },
      program,
      programsOf: async (other) => (await contentOf(env, other))?.commands,
      onNotExecuted: (reason) => this.#skip(reason),
      tasks: new Map(),
      // The first process of a container ends with it.
      nextPid: 7,
    };
    const rest = { standIns: content?.standIns ?? [], config: settings, incomplete: earlier?.incomplete ?? false };
    this.stages.push({ name, entry, context, own, files, root, vars, ...rest });
  }

  #entry(image: string): CatalogueEntry {
    const reference = parseReference(image);
    const full = reference === undefined ? image : formatReference(reference);
    const { host = '', path = '', tag = 'latest', digest } = reference ?? {};
    const uploaded = this.#uploads.find(host, path, digest ?? tag);
    const family = familyOf(host, path);
    const entry =
      uploaded === undefined
        ? family && findRelease(family, digest === undefined ? { tag } : { tag, digest })
        : customEntry(uploaded);
    this.title = `FROM ${full}`;
    if (entry !== undefined) return entry;
    const reason =
      family === undefined
        ? 'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed'
        : 'not found';
    throw new BuildError(
      `failed to solve: ${image}: failed to resolve source metadata for ${full}: ${family === undefined ? reason : `${full}: ${reason}`}`,
    );
  }

  async #run(stage: Stage, argv: readonly string[], say: (text: string) => void): Promise<void> {
    const { context, vars, config } = stage;
    const { fs } = context;
    const found = lookUp(context.commands, fs, argv[0] ?? '', '/');
    const line = argv.join(' ');
    const fail = (code: number): void => {
      if (stage.incomplete) return this.#skip(`it failed with exit code ${code}, and may need an earlier step`);
      throw new BuildError(`failed to solve: process "${line}" did not complete successfully: exit code: ${code}`);
    };
    if ('error' in found) return fail(127);
    const output = new PacedOutput(context.env, SCREEN_BURST).sink(say);
    const task = new Task(context, {
      argv,
      vars: new Map([
        ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
        ['HOME', '/root'],
        ...vars,
      ]),
      cwd: config.workingDir ?? '/',
      stdin: EMPTY_SOURCE,
      stdout: output,
      stderr: output,
      tty: false,
    });
    const code = await runTask(task, found.command);
    if (code !== 0) fail(code);
    // Installed packages belong to the image.
    for (const name of Object.keys(context.commands))
      if (!Object.hasOwn(stage.own, name) && !name.includes('/'))
        fs.write(`/usr/bin/${name}`, compiledProgram('packages', name));
  }

  #copy(stage: Stage, { flags, text, words, document }: Instruction): void {
    const parts = (words ?? text.split(/\s+/)).map((word) => expand(word, stage.vars));
    const { fs } = stage.context;
    const target = parts.at(-1) ?? '';
    const cwd = stage.config.workingDir ?? '/';
    const place = target.startsWith('/') ? target : `${cwd.replace(/\/$/, '')}/${target.replace(/^\.\/?/, '')}`;
    const put = (path: string, content: string): void => {
      makeParents(fs, path);
      fs.write(path, content);
    };
    if (document !== undefined) return put(place, document);
    const from = flags.get('from');
    const source = from === undefined ? this.#files : this.#filesFrom(from);
    const isIncomplete = from !== undefined && this.#isIncomplete(from);
    stage.incomplete ||= isIncomplete;
    for (const pattern of parts.slice(0, -1)) {
      const { isFolder, found } = matching(source, pattern);
      if (/^https?:/.test(pattern)) this.#skip('Kubarium does not download files for a build');
      else if (found.length === 0 && isIncomplete) this.#skip(`the stage "${from}" did not make ${pattern}`);
      else if (found.length === 0)
        throw new BuildError(
          `failed to solve: failed to compute cache key: failed to calculate checksum of ref: "/${pattern.replace(/^\.?\//, '')}": not found`,
        );
      const inside =
        isFolder ||
        parts.length > 2 ||
        found.length > 1 ||
        /(?:^\.|\/)$/.test(target) ||
        fs.kind(place) === 'directory';
      for (const [path, content] of found) put(inside ? `${place.replace(/\/$/, '')}/${path}` : place, content);
    }
  }

  #stageNamed(name: string): Stage | undefined {
    return this.stages.find((one, i) => one.name === name || String(i) === name);
  }

  /** Whether a stage or an image may lack files that the real one has. */
  #isIncomplete(name: string): boolean {
    return this.#stageNamed(name)?.incomplete ?? /^(?:stand-in|languages\/)/.test(this.#entry(name).family.program);
  }

  #filesFrom(name: string): ReadonlyMap<string, string> {
    const stage = this.#stageNamed(name);
    const files =
      stage === undefined
        ? Object.entries(this.#entry(name).family.config.files ?? {})
        : [...Object.entries(stage.files), ...filesIn(stage)];
    return new Map(files.map(([path, text]) => [path.replace(/^\//, ''), text]));
  }

  /** The reason why a stand-in replaces the program of the last stage. */
  standIn(): string | undefined {
    const { config, entry, incomplete, standIns } = this.#stage;
    if (incomplete) return 'Kubarium did not execute all of its steps';
    if (entry?.family.program === STAND_IN) return 'Kubarium does not run the programs of its base image';
    const words = [...(config.entrypoint ?? []), ...(config.cmd ?? [])].flatMap((word) => word.split(' '));
    const started = words.find((word) => word !== '' && standIns.includes(word.replace(/^\/usr\/.*\//, '')));
    return started && `Kubarium does not run "${started}"`;
  }

  /** The last stage as an image. */
  image(name: string): BuiltImage {
    const { config, entry, files: base, incomplete } = this.#stage;
    const written = filesIn(this.#stage);
    const files = [
      ...Object.entries(base).filter(([path]) => !written.some(([mark]) => mark === whiteoutOf(path))),
      ...written,
    ];
    const bytes = written.reduce((sum, [, text]) => sum + text.length, 1024);
    const { tag = 'latest' } = parseReference(name) ?? {};
    return {
      image: name,
      family: {
        program: incomplete ? STAND_IN : (entry?.family.program ?? 'scratch'),
        ...(entry?.family.usage === undefined ? {} : { usage: entry.family.usage }),
        config: { ...config, files: Object.fromEntries(files.filter(([path]) => !path.includes(`/${WHITEOUT}`))) },
      },
      release: {
        tags: [tag],
        layers: [...(entry?.release.layers ?? []), bytes],
        version: entry?.release.version ?? tag,
      },
    };
  }
}

/** A removed file of the base image leaves a mark. */
const WHITEOUT = '.wh.';
const whiteoutOf = (path: string): string => path.replace(/([^/]*)$/, `${WHITEOUT}$1`);

/** The files that the steps have written. */
function filesIn({ context: { env }, root }: Stage): readonly (readonly [string, string])[] {
  return env.disk.list(`${root}/`).map((path) => [path.slice(root.length), env.disk.read(path) ?? ''] as const);
}

function makeParents(fs: FileSystem, path: string): void {
  const folders = path.split('/').slice(1, -1);
  for (let i = 1; i <= folders.length; i++) {
    const folder = `/${folders.slice(0, i).join('/')}`;
    if (fs.kind(folder) === undefined) fs.makeDirectory(folder);
  }
}
