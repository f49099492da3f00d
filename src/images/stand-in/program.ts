// The one program that replaces all programs that Kubarium does not run. It says so in its log and in every answer.
import type { ImageContent } from '../../oci/catalogue.ts';
import { formatHttpDate } from '../../lib/time.ts';
import { ANY_PORT, SECOND } from '../../sim/env.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import type { Handle, HttpRequest } from '../../sim/net/http.ts';
import { resolveHost } from '../../unix/commands/find-host.ts';
import { CURL_COMMANDS, getent } from '../../unix/commands/network.ts';
import { sh } from '../../unix/shell/late.ts';
import { lookUp, type Command, type CommandTable, type Task } from '../../unix/task.ts';
import { webService } from '../apps/service.ts';
import { BUSYBOX_COMMANDS } from '../linux/busybox.ts';
import { reach } from '../common/client.ts';
import { execInPlace, untilSignalled } from '../common/server.ts';
import { NOT_RUN, noticeOf, STAND_IN_ENTRYPOINT } from '../../oci/stand-in-notice.ts';
import { standInPage } from './page.ts';
import { standInPorts } from './ports.ts';

/** Fails and says why. A build learns that its step was not executed. */
export const notRun: Command = async (task) => {
  task.context.onNotExecuted?.(`Kubarium does not run "${task.name}"`);
  await task.printError(`${task.name}: ${NOT_RUN} A stand-in cannot tell its result.\n`);
  return 1;
};

/** Whether the container's own command started the task. `kubectl exec`, probes and builds start other tasks. */
export function isMainProcess(task: Task): boolean {
  let root = task;
  while (root.parent !== undefined) root = root.parent;
  const [first] = task.context.tasks.values();
  return task.context.workload !== undefined && root === first;
}

/** Commands that prepare a server end, so that init containers and scripts continue: `airflow db migrate`. */
const PREPARING =
  /^(?:[\w-]+:)*(?:migrat\w*|upgrade|initdb|init|setup|install|new|seed|create[\w-]*|users?|collectstatic|loaddata|makemigrations|version|--version|--help|help|check|list|reset|reindex|--stop-after-init)(?::\w+)*$/;
const SERVING = /^(?:agent|gunicorn|run-?server|scheduler|serve|server|start|standalone|webserver|worker)$/;
const INSTALLERS = /^(?:install-plugins\.sh|jenkins-plugin-cli)$/;

function ends({ name, argv, context }: Task): boolean {
  if (context.workload?.imagePorts === 'ends' || INSTALLERS.test(name)) return true;
  const words = argv.slice(1);
  if (words.some((word) => SERVING.test(word))) return false;
  if (words.some((word) => PREPARING.test(word))) return true;
  // An image that starts its own server would keep a real Job running too.
  const startsOwnServer = argv.join(' ') === STAND_IN_ENTRYPOINT && /\d/.test(context.workload?.imagePorts ?? '');
  return context.workload?.runsToCompletion === true && !startsOwnServer && !SERVING.test(name);
}

/** `pytest`, `npm test` and `python manage.py test`, but not `--profile test`. */
const isTest = ({ name, argv }: Task): boolean =>
  name === 'pytest' || argv.slice(1, 3).some((word, i) => word === 'test' && argv[i]?.startsWith('-') !== true);

function ignored({ argv }: Task): string {
  if (argv[0] !== STAND_IN_ENTRYPOINT) return ` It ignores the command ${JSON.stringify(argv.join(' '))}.`;
  return argv.length === 1 ? '' : ` It ignores the arguments ${JSON.stringify(argv.slice(1).join(' '))}.`;
}

/** Replaces the container's program. It gives no verdict for tests. */
export const standIn: Command = async (task) => {
  if (!isMainProcess(task) || isTest(task)) return notRun(task);
  if (ends(task)) {
    await task.printError(`${NOT_RUN} A stand-in does nothing and ends.${ignored(task)}\n`);
    return 0;
  }
  const ports = standInPorts(task);
  const notice = noticeOf(ports);
  await task.printError(`${notice}${ignored(task)}\n`);
  const [first, ...others] = ports;
  if (first === undefined) return untilSignalled(task);
  const page = pageServer(task, notice);
  if (first === ANY_PORT) return serveAnyPort(task, page);
  const listen = (port: number): Promise<number> => webService({ port, anyScheme: true, routes: { '*': page } })(task);
  for (const port of others) task.env.spawn(async () => void (await listen(port)));
  return listen(first);
};

type PageServer = (request: Pick<HttpRequest, 'path' | 'headers'>) => ReturnType<typeof standInPage>;

/** A stand-in doesn't know the real program's paths, so its log says that an HTTP probe can't reveal a wrong one. */
function pageServer(task: Task, notice: string): PageServer {
  const probed = new Set<string>();
  return ({ path, headers }) => {
    if (headers['user-agent']?.startsWith('kube-probe/') === true && !probed.has(path)) {
      probed.add(path);
      const warning = `The probe of ${path} passes because a stand-in responds on every path. The real program may not.\n`;
      task.env.spawn(() => task.printError(warning));
    }
    return standInPage(task, notice, headers);
  };
}

/** One stand-in of a pod answers. The others wait for its end. */
async function serveAnyPort(task: Task, page: PageServer): Promise<number> {
  const { env } = task;
  const answer: Handle = ({ request, respond }) => {
    const { type, text } = page(request);
    respond(200, request.method === 'HEAD' ? '' : text, { 'content-type': type, date: formatHttpDate(env.now()) });
  };
  let stop = (): void => {};
  const listen = (): void => {
    const server = serveHttp(env, `${env.ip}:${ANY_PORT}`, answer, {
      protocol: 'pod',
      anyScheme: true,
      error: () => (stop = env.after(5 * SECOND, listen)),
    });
    stop = () => server.close();
  };
  listen();
  try {
    return await untilSignalled(task);
  } finally {
    stop();
  }
}

/** Words in the commands of exec probes, and the clients that such probes use. */
const PROBE =
  /health|ready|live|probe|check|ping|status|^(?:\S*\/)?(?:clickhouse-client|cypher-shell|docker|influx|mc-monitor|sqlcmd)\b/;

/** The server of a URL in the command, unless it is the container itself. */
function otherServer(task: Task): { readonly host: string; readonly port: number } | undefined {
  const [, scheme, host, port] = /\b(https?):\/\/([\w.-]+)(?::(\d+))?/.exec(task.argv.join(' ')) ?? [];
  if (host === undefined || ['127.0.0.1', '0.0.0.0', task.env.ip].includes(resolveHost(task, host) ?? ''))
    return undefined;
  return { host, port: Number(port ?? (scheme === 'https' ? 443 : 80)) };
}

/** Exec probes of manifests pass while the stand-in listens. A check of another server passes while that one listens. */
async function probe(task: Task): Promise<number> {
  const [first] = task.context.tasks.values();
  const [ownPort] = first === undefined ? [] : standInPorts(first).filter((one) => one !== ANY_PORT);
  const other = otherServer(task);
  const port = other?.port ?? ownPort;
  const failure = port === undefined ? undefined : await reach(task, other?.host ?? 'localhost', port, 5 * SECOND);
  const target = other === undefined ? `port ${port}` : `port ${port} of ${other.host}`;
  const result = port === undefined ? 'checks nothing' : `checks only ${target}: ${failure?.text ?? 'open'}`;
  await task.printError(`${task.name}: ${NOT_RUN} A stand-in ${result}.\n`);
  return failure === undefined ? 0 : 1;
}

/** Any program that the image may have. */
export const unknownProgram: Command = (task) => {
  const isBeside = task.context.workload !== undefined && !isMainProcess(task);
  return isBeside && PROBE.test(task.argv.join(' ')) ? probe(task) : standIn(task);
};

/** Like most entry point scripts, it runs a shell command in its arguments: `args: [sh, -c, …]`. */
const entrypoint: Command = (task) => {
  const found = lookUp(task.context.commands, task.fs, task.argv[1] ?? '-', task.cwd);
  const isExecuted = 'command' in found && found.command !== unknownProgram && task.argv[1] !== 'test';
  return isExecuted ? execInPlace(task, task.argv.slice(1)) : standIn(task);
};

export const SHELL_TOOLS: CommandTable = { ...BUSYBOX_COMMANDS, ...CURL_COMMANDS, bash: sh, getent };

const announced = new WeakSet<Task>();

/** A container that starts with a shell command says first that the rest of its image is missing. */
const announcing =
  (command: Command): Command =>
  async (task) => {
    if (task.parent === undefined && isMainProcess(task) && !announced.has(task)) {
      announced.add(task);
      await task.printError('This image is a stand-in. Kubarium runs shell commands in it, but not its programs.\n');
    }
    return command(task);
  };

export const content: ImageContent = {
  commands: {
    ...Object.fromEntries(Object.entries(SHELL_TOOLS).map(([name, command]) => [name, announcing(command)])),
    [STAND_IN_ENTRYPOINT]: entrypoint,
    '*': unknownProgram,
  },
};
