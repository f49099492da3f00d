import { BUILD_PATH, type BuildAnswer, type BuildRequest, type BuildStep } from '../../../api/build.ts';
import { Glob } from '../../../lib/glob.ts';
import { SECOND } from '../../../sim/env.ts';
import { readTree } from '../../../unix/file-tree.ts';
import type { Task } from '../../../unix/task.ts';
import { fullName, keepImages, localImages, type LocalImage } from './local-images.ts';
import { askRegistry } from './registry.ts';

interface Options {
  readonly tags: readonly string[];
  readonly file: string | undefined;
  readonly target: string | undefined;
  readonly args: Readonly<Record<string, string>>;
  readonly folder: string | undefined;
}

const WITH_VALUE = [
  '--build-arg',
  '--cache-from',
  '--file',
  '--label',
  '--network',
  '--platform',
  '--progress',
  '--tag',
  '--target',
  '-f',
  '-t',
];

function readOptions(words: readonly string[]): Options {
  const tags: string[] = [];
  const args: Record<string, string> = {};
  const values = new Map<string, string>();
  let folder: string | undefined;
  for (let i = 0; i < words.length; i++) {
    const [, name = words[i] ?? '', given] = /^(--[\w-]+)=([\s\S]*)$/.exec(words[i] ?? '') ?? [];
    if (!name.startsWith('-') || name === '-') {
      folder = name;
      continue;
    }
    if (!WITH_VALUE.includes(name)) continue;
    const value = given ?? words[++i] ?? '';
    if (name === '-t' || name === '--tag') tags.push(value);
    else if (name === '--build-arg') {
      const [key = '', ...rest] = value.split('=');
      args[key] = rest.join('=');
    } else values.set(name.replace('--file', '-f'), value);
  }
  return { tags, file: values.get('-f'), target: values.get('--target'), args, folder };
}

/** The folder's files without those that .dockerignore names. The last pattern that matches decides: `!` keeps a file. */
function contextOf({ fs }: Task, folder: string): Readonly<Record<string, string>> {
  const ignored = fs.kind(`${folder}/.dockerignore`) === 'file' ? fs.read(`${folder}/.dockerignore`).split('\n') : [];
  const rules = ['.git', ...ignored.map((line) => line.trim())]
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => ({
      ignores: !line.startsWith('!'),
      pattern: new Glob(`${line.replace(/^!?\/?|\/$/g, '')}/**`, 'paths'),
    }));
  const isIgnored = (path: string): boolean =>
    rules.findLast(({ pattern }) => pattern.test(`${path}/`))?.ignores ?? false;
  return Object.fromEntries([...readTree(fs, folder)].filter(([path]) => !path.endsWith('/') && !isIgnored(path)));
}

const WIDTH = 78;
const line = (text: string, took: number): string => {
  const seconds = `${(took / SECOND).toFixed(1)}s`;
  const room = WIDTH - seconds.length;
  return ` => ${text.length > room - 5 ? `${text.slice(0, room - 8)}...` : text}`.padEnd(room) + `${seconds}\n`;
};

/** BuildKit hides the output of successful steps. Users must still see what Kubarium left out. */
function remarksOn({ notExecuted, output }: BuildStep): readonly string[] {
  if (notExecuted !== undefined) return [` => => NOT EXECUTED: ${notExecuted}\n`];
  return output.split('\n').flatMap((text) => (/^Kubarium (?:ignores|installs) /.test(text) ? ` => => ${text}\n` : []));
}

/** Models BuildKit's progress at its end. */
function report(steps: readonly BuildStep[], name: string, id: string, failed: boolean): string {
  const took = steps.reduce((sum, step) => sum + step.took, 0);
  const stages = [...new Set(steps.map(({ stage }) => stage))];
  const titles = steps.map(({ stage, title }, i) => {
    const inStage = steps.filter((step) => step.stage === stage);
    const named = /^\d+$/.test(stage) ? `stage-${stage}` : stage;
    const at = steps.slice(0, i + 1).filter((step) => step.stage === stage).length;
    return `[${stages.length > 1 ? `${named} ` : ''}${at}/${inStage.length}] ${title}`;
  });
  const count = steps.length + (failed ? 2 : 3);
  const head = `[+] Building ${(took / SECOND).toFixed(1)}s (${count}/${count})${failed ? '' : ' FINISHED'}`;
  return [
    `${head.padEnd(WIDTH - 14)}docker:default\n`,
    line('[internal] load build definition from Dockerfile', 0),
    line('[internal] load build context', 0),
    ...steps.flatMap((step, i) => [line(titles[i] ?? '', step.took), ...remarksOn(step)]),
    ...(failed
      ? []
      : [line('exporting to image', 0), line(`=> writing image sha256:${id}`, 0), line(`=> naming to ${name}`, 0)]),
  ].join('');
}

/** `docker build -t NAME [-f FILE] FOLDER`. Returns the new image. */
export async function build(task: Task, words: readonly string[]): Promise<LocalImage | undefined> {
  const { tags, file, target, args, folder } = readOptions(words);
  if (folder === undefined) {
    await task.printError(
      "ERROR: docker: 'docker buildx build' requires 1 argument\n\nUsage:  docker buildx build [OPTIONS] PATH | URL | -\n",
    );
    return undefined;
  }
  const place = task.path(folder);
  const dockerfile = file === undefined ? `${place}/Dockerfile` : task.path(file);
  if (task.fs.kind(dockerfile) !== 'file') {
    await task.printError(
      `ERROR: failed to build: failed to solve: failed to read dockerfile: open ${file ?? 'Dockerfile'}: no such file or directory\n`,
    );
    return undefined;
  }
  const [name = `docker.io/library/${task.env.choices.stream('docker').hex(12)}:latest`, ...others] =
    tags.map(fullName);
  const request: BuildRequest = {
    image: name,
    dockerfile: task.fs.read(dockerfile),
    files: contextOf(task, place),
    args,
    ...(target === undefined ? {} : { target }),
  };
  const answer = await askRegistry(task, { method: 'POST', path: BUILD_PATH, body: JSON.stringify(request) });
  if (answer === undefined) return undefined;
  const { steps, image, bytes = 0, standIn, problem }: BuildAnswer = JSON.parse(answer.body);
  const id = task.env.choices.stream('docker').hex(64);
  await task.printError(report(steps, name, id, image === undefined));
  if (image === undefined) {
    const last = steps.at(-1);
    if (last !== undefined && last.output !== '')
      await task.printError(`------\n > ${last.title}:\n${last.output}------\n`);
    await task.printError(`ERROR: failed to build: ${problem ?? ''}\n`);
    return undefined;
  }
  if (standIn !== undefined)
    await task.printError(
      `WARNING: This image is a stand-in, because ${standIn}.\nIts containers answer on their ports, but your program does not run.\n`,
    );
  const made = { id, bytes, createdAt: task.env.now() };
  const images = [name, ...others].map((one): LocalImage => ({
    ...made,
    name: one,
    content: { ...image, image: one },
  }));
  keepImages(task, [...images, ...localImages(task)]);
  return images[0];
}
