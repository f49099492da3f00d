import type { SecurityContext } from '../../../api/protocols/cri.ts';
import { memoizeWeakly } from '../../../lib/memoize.ts';
import { contentFiles, type ImageContent } from '../../../oci/catalogue.ts';
import { SECOND, type Env } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import { serveHttp } from '../../../sim/net/http-server.ts';
import { withRequestQueue } from '../../../sim/net/request-queue.ts';
import type { RequestCost } from '../../../sim/request-cost.ts';
import { DIRECTORY_MARK, MACHINE_DIRECTORIES } from '../../../unix/attributes.ts';
import { capabilitiesOf } from '../../../unix/capabilities.ts';
import { accountFiles, accountOf } from '../../../unix/accounts.ts';
import { distributionFiles } from '../../../unix/distribution.ts';
import { FileSystem, type MountPoint } from '../../../unix/file-system.ts';
import { FilesWithCgroup } from '../../../unix/cgroup-files.ts';
import { ControlGroup } from '../../../unix/control-group.ts';
import { serveTasks, taskSocket } from '../../../unix/processes/task-server.ts';
import {
  failureText,
  firstForkedPid,
  Killed,
  lookUp,
  runTask,
  signalOf,
  Task,
  type CommandTable,
  type ContainerContext,
  type Search,
  type SignalName,
  type Workload,
} from '../../../unix/task.ts';
import { fileFailureNotes } from '../../../unix/file-notes.ts';
import { BrokenPipe } from '../../../unix/pipe.ts';
import { interruptGroup } from '../../../unix/terminal/interrupt.ts';
import { ATTACH_PATH, primaryStreams } from '../../../unix/terminal/process-streams.ts';
import { processUser } from './user.ts';

/** Arguments of a container's process. */
export interface ContainerArgs {
  /** Empty: the first process has a worker of its own, and this one only runs others beside it. */
  readonly argv: readonly string[];
  readonly env: readonly (readonly [string, string])[];
  readonly cwd: string;
  readonly hostname: string;
  readonly version: string;
  /** The name and version of the image's Linux, if its name tells. */
  readonly distribution?: readonly [string, string];
  /** The image's content, as in ImageFamily. */
  readonly program: string;
  readonly workload: Workload;
  readonly root: string;
  readonly mounts: readonly MountPoint[];
  readonly files: Readonly<Record<string, string>>;
  readonly stdin: boolean;
  readonly tty: boolean;
  readonly awaitsAttach?: true;
  readonly stopSignal: SignalName;
  readonly requestCost: Partial<RequestCost>;
  readonly security: SecurityContext;
  /** The user that the image names. */
  readonly imageUser: string;
  /** Memory that earlier containers' files still take up. */
  readonly tmpfsBytes?: number;
  /** As in ContainerContext. */
  readonly firstPid?: number | undefined;
}

const catalogueFiles = memoizeWeakly((_: ImageContent) => new Map<string, ReadonlyMap<string, string>>());

/** All containers of a catalogue image share its files. */
export function imageFiles(content: ImageContent, args: ContainerArgs): ReadonlyMap<string, string> {
  if (Object.keys(args.files).length > 0) return collectFiles(content, args);
  const variants = catalogueFiles(content);
  const variant = JSON.stringify([args.workload.origin, args.version, args.distribution]);
  const files = variants.get(variant) ?? collectFiles(content, args);
  variants.set(variant, files);
  return files;
}

function collectFiles(content: ImageContent, args: ContainerArgs): ReadonlyMap<string, string> {
  const files = {
    ...systemFiles(content.commands, args.distribution),
    ...contentFiles(content, args.workload.origin, args.version, args.distribution),
    ...args.files,
  };
  const lower = new Map(Object.entries({ ...accountFiles(content.account, files['/etc/os-release']), ...files }));
  for (const name of rootDirectories(content.commands)) lower.set(`/${name}/${DIRECTORY_MARK}`, '');
  return lower;
}

/** Runs a container's first process and all others. */
export function runContainer(
  env: Env,
  content: ImageContent,
  programsOf: (program: string) => Promise<CommandTable | undefined>,
): void {
  const args = parseArgs(env.args);
  const lower = imageFiles(content, args);
  const tasks = new Map<number, Task>();
  const group = new ControlGroup(env, () => tasks.size);
  const { privileged, noNewPrivs, readonlyRootfs, seccomp, sysctls = {}, pidNamespace } = args.security;
  const passwd = lower.get('/etc/passwd') ?? '';
  const user = processUser(args.security, args.imageUser, passwd, lower.get('/etc/group') ?? '');
  const home = accountOf(passwd, String(user.uid))?.[5];
  const vars = new Map(args.env);
  // Kubarium knows a user's real home only if the image has given that folder an owner.
  if (vars.get('HOME') === '/' && home !== undefined && Boolean(lower.get(`${home}/${DIRECTORY_MARK}`)))
    vars.set('HOME', home);
  const capabilities = capabilitiesOf(privileged === true, args.security.capabilities ?? {}, user.uid);
  const options = {
    user,
    readOnlyRoot: readonlyRootfs === true,
    capabilities: capabilities.effective,
    onMemory: (change: number) => group.holdFiles(change),
    onFailure: fileFailureNotes(env),
  };
  const files = new FilesWithCgroup(lower, group, tasks);
  const context: ContainerContext = {
    env: withRequestQueue(env, args.requestCost),
    fs: new FileSystem(env.disk, args.root, files, args.mounts, options),
    hostname: args.hostname,
    version: args.version,
    capabilities,
    noNewPrivs: noNewPrivs === true,
    seccomp: seccomp === true,
    sysctls,
    ...(pidNamespace === undefined ? {} : { pidNamespace }),
    commands: content.commands,
    program: args.program,
    programsOf,
    workload: args.workload,
    tasks,
    group,
    firstPid: args.firstPid,
    nextPid: args.firstPid ?? (args.argv.length === 0 ? firstForkedPid(env) : env.pid),
  };
  const primary = args.argv.length === 0 ? undefined : primaryStreams(env, args, () => interruptGroup(first));
  const attached = args.awaitsAttach && env.deferred<void>();
  const serve = (exchange: Exchange): void => {
    if (exchange.request.path !== ATTACH_PATH)
      return serveTasks(context, { vars, cwd: args.cwd, image: lower }, exchange);
    primary?.attach(exchange);
    attached?.resolve();
  };
  serveHttp(env, taskSocket(env.name), serve, { protocol: 'cri' });
  if (primary === undefined) return;
  const first: Task = new Task(context, { argv: args.argv, vars, cwd: args.cwd, ...primary.streams });
  env.onError((error) => handleBackgroundError(env, error));
  group.holdFiles(args.tmpfsBytes ?? 0);
  if (args.firstPid === undefined) context.nextPid = firstForkedPid(env);
  env.onSignal((signal) => first.signal(signal === 'SIGTERM' ? args.stopSignal : (signalOf(signal) ?? 'TERM')));
  const found = lookUp(content.commands, context.fs, args.argv[0] ?? '', args.cwd, searchOf(args));
  if ('error' in found) {
    env.print(`exec: "${args.argv[0]}": ${found.error}\n`, 'stderr');
    return env.exit(127);
  }
  // The client may have been interrupted.
  if (attached) env.after(SECOND, () => attached.resolve());
  env.spawn(async () => {
    if (attached) await attached.promise;
    const code = await runTask(first, found.command);
    primary.output.afterwards(() => env.exit(code));
  });
}

/** Servers do much of their work outside their command's own task. If a file fails them there, they exit with the reason. */
function handleBackgroundError(env: Env, error: unknown): boolean {
  // Only the work of a process that has ended stops.
  if (error instanceof Killed || error instanceof BrokenPipe) return true;
  const problem = failureText(error);
  if (problem === undefined) return false;
  env.print(`fatal error: ${problem}\n`, 'stderr');
  env.exit(1);
  return true;
}

export const searchOf = ({ env }: ContainerArgs): Search => ({ path: new Map(env).get('PATH'), byRuntime: true });

/** The package manager tells the distribution. */
function rootDirectories(commands: CommandTable): readonly string[] {
  if ('apt' in commands) return MACHINE_DIRECTORIES;
  const absent = 'apk' in commands ? /boot|lib64/ : /boot|media|mnt|opt|run|sbin|srv/;
  return MACHINE_DIRECTORIES.filter((name) => !absent.test(name));
}

/** Without a known distribution or a package manager, an image doesn't say what it is. */
export function systemFiles(
  commands: CommandTable,
  distribution: ContainerArgs['distribution'],
): Readonly<Record<string, string>> {
  if (distribution === undefined && !('apk' in commands) && !('apt' in commands)) return {};
  return distributionFiles(...(distribution ?? ('apt-get' in commands ? DEBIAN : ALPINE)));
}
const ALPINE = ['alpine', '3.22.2'] as const;
const DEBIAN = ['debian', '12.12'] as const;

/** Reads the runtime's arguments. */
function parseArgs(args: unknown): ContainerArgs {
  return args as ContainerArgs;
}
