// ctr and runc, the tools of the two layers below the CRI. They list and signal what the kubelet has started.
import { CRI_ENDPOINT, CriSocket, type CriMethods } from '../api/protocols/cri.ts';
import { packageRelease } from '../api/releases.ts';
import { CrictlError, CriDisabled, rpc, takeValue } from '../cli/crictl/crictl.ts';
import { Tabwriter } from '../cli/text/tabwriter.ts';
import { sortBy } from '../lib/order.ts';
import { formatTime } from '../lib/time.ts';
import { createHttpClient } from '../sim/net/http-client.ts';
import { RpcFailure } from '../sim/net/http.ts';
import { refuse } from '../unix/commands/refuse.ts';
import { runChild } from '../unix/commands/run-child.ts';
import { sendSignal } from '../unix/processes/signals.ts';
import { processTable, type Process, type ProcessTable } from '../unix/processes/table.ts';
import { signalOf, type Command, type Task } from '../unix/task.ts';

const NAMESPACE = 'k8s.io';
const RUNC_ROOT = `/run/containerd/runc/${NAMESPACE}`;
const bundleOf = (id: string): string => `/run/containerd/io.containerd.runtime.v2.task/${NAMESPACE}/${id}`;

const BY_HAND = 'Only the kubelet creates containers here, so use kubectl run.';

/** The first process of each container and sandbox. */
const tasksIn = ({ all }: ProcessTable): Process[] =>
  sortBy(
    all.filter(({ owner, hostPid }) => owner.isolation?.container === owner.name && hostPid === owner.pid),
    ({ owner }) => owner.name,
  );

const membersOf = ({ all }: ProcessTable, { cgroup }: Process): Process[] =>
  all.filter((other) => other.cgroup === cgroup);

async function printTable(task: Task, rows: readonly (readonly unknown[])[], padding: number, minWidth = padding) {
  let text = '';
  const table = new Tabwriter((part) => (text += part), { minWidth, padding });
  for (const row of rows) table.write(`${row.join('\t')}\n`);
  table.flush();
  await task.print(text);
  return 0;
}

async function fail(task: Task, text: string, code = 1): Promise<number> {
  await task.printError(`${text}\n`);
  return code;
}

const takeFlag = (words: string[], ...names: string[]): string | undefined =>
  names.map((name) => takeValue(words, name)).find((value) => value !== undefined);

const CTR_COMMANDS = 'containers ls, images ls, namespaces ls, and tasks ls, ps and kill';
const CTR_NAMES: Readonly<Record<string, RegExp>> = {
  containers: /^(c|containers?)$/,
  images: /^(i|images?)$/,
  namespaces: /^(ns|namespaces?)$/,
  tasks: /^(t|tasks?)$/,
};

export const ctr: Command = async (task) => {
  const words = task.argv.slice(1);
  const namespace = takeFlag(words, '-n', '--namespace') ?? task.vars.get('CONTAINERD_NAMESPACE') ?? 'default';
  const signal = signalOf(takeFlag(words, '-s', '--signal') ?? 'TERM');
  const isQuiet = words.some((word) => word === '-q' || word === '--quiet');
  const [first = '', action = '', ...operands] = words.filter((word) => word !== '-q' && word !== '--quiet');
  const noun = Object.keys(CTR_NAMES).find((name) => CTR_NAMES[name]?.test(first));
  const isList = /^(ls|list)$/.test(action) && operands.length === 0;
  const isAboutTask = noun === 'tasks' && /^(ps|kill)$/.test(action) && operands.length <= 1;
  if (noun === undefined || (!isList && !isAboutTask)) {
    const creates = /^(run|create|start)$/.test(first) || /^(create|start)$/.test(action);
    return refuse(
      task,
      `"${task.argv.join(' ')}". ${creates ? BY_HAND : `It has ${CTR_COMMANDS}, with -n ${NAMESPACE}.`}`,
    );
  }

  const runtime = createHttpClient(task.env, CriSocket, { protocol: 'cri' });
  let isCriDisabled = false;
  const list = <M extends 'listContainers' | 'listPodSandbox' | 'listImages'>(method: M) =>
    task.wait(rpc({ runtime, endpoint: CRI_ENDPOINT }, method, {})).then(
      (response): Partial<CriMethods[M]['response']> => (namespace === NAMESPACE ? response : {}),
      (error: unknown): Partial<CriMethods[M]['response']> => {
        if (!(error instanceof CriDisabled)) throw error;
        isCriDisabled = true;
        return {};
      },
    );
  const print = (header: readonly string[], rows: readonly (readonly unknown[])[], padding: number) =>
    printTable(task, isQuiet ? rows.map((row) => row.slice(0, 1)) : [header, ...rows], padding);
  try {
    const { items = [] } = await list('listPodSandbox');
    if (isCriDisabled && namespace === NAMESPACE && (noun === 'containers' || noun === 'images'))
      await task.printError(`ctr: Kubarium can't list ${noun} while containerd's CRI plugin is disabled.\n`);
    if (noun === 'namespaces') return await print(['NAME', 'LABELS', ''], [[NAMESPACE, '', '']], 1);
    if (noun === 'images') {
      const rows = ((await list('listImages')).images ?? []).flatMap(({ id, repoTags, repoDigests, size }) =>
        [...repoTags, ...repoDigests, id].map((name) => [
          ...[name, 'application/vnd.oci.image.index.v1+json', repoDigests[0]?.replace(/.*@/, '') ?? id],
          ...[`${(size / 1_048_576).toFixed(1)} MiB`, 'linux/amd64', 'io.cri-containerd.image=managed', ''],
        ]),
      );
      const header = ['REF', 'TYPE', 'DIGEST', 'SIZE', 'PLATFORMS', 'LABELS', ''];
      return await print(
        header,
        sortBy(rows, ([name = '']) => name),
        1,
      );
    }
    if (noun === 'containers') {
      const pause = `registry.k8s.io/pause:${packageRelease(task.env.disk, 'kubelet').pause}`;
      const all = [
        ...items.map(({ id }) => ({ id, image: pause })),
        ...((await list('listContainers')).containers ?? []),
      ];
      const rows = sortBy(all, ({ id }) => id).map(({ id, image }) => [id, image, 'io.containerd.runc.v2', '']);
      return await print(['CONTAINER', 'IMAGE', 'RUNTIME', ''], rows, 4);
    }
    const table = await processTable(task);
    const tasks = namespace === NAMESPACE ? tasksIn(table) : [];
    if (isList)
      return await print(
        ['TASK', 'PID', 'STATUS', ''],
        tasks.map(({ owner }) => [owner.name, owner.pid, 'RUNNING']),
        4,
      );
    const [id] = operands;
    if (id === undefined) return await fail(task, 'ctr: container id must be provided');
    const found = tasks.find(({ owner }) => owner.name === id);
    if (found === undefined) return await fail(task, `ctr: container "${id}" in namespace "${namespace}": not found`);
    if (action === 'ps')
      return await print(
        ['PID', 'INFO'],
        membersOf(table, found).map(({ hostPid }) => [hostPid, '-']),
        4,
      );
    if (signal === undefined) return await fail(task, 'ctr: invalid signal');
    await sendSignal(task, table, found, signal);
    return 0;
  } catch (error) {
    if (error instanceof CrictlError) return fail(task, `ctr: ${error.message}`);
    if (!(error instanceof RpcFailure)) throw error;
    const path = CRI_ENDPOINT.replace('unix://', '');
    const dial = `transport: error while dialing: dial ${CRI_ENDPOINT}: timeout`;
    return fail(task, `ctr: failed to dial "${path}": context deadline exceeded: connection error: desc = "${dial}"`);
  } finally {
    runtime.close();
  }
};

/** runc reads its own state files, so it works while containerd is stopped. */
export const runc: Command = async (task) => {
  const words = task.argv.slice(1);
  const root = (takeFlag(words, '--root') ?? '').replace(/^\/var|\/+$/g, '');
  const [verb = '', id, signalName = 'TERM'] = words;
  const isQuiet = verb === 'list' && (id === '-q' || id === '--quiet');
  if (!/^(kill|list|ps|state)$/.test(verb) || (id?.startsWith('-') && !isQuiet)) {
    const advice = /^(create|run|spec|start)$/.test(verb)
      ? BY_HAND
      : `It has list, state, ps and kill, after --root ${RUNC_ROOT}.`;
    return refuse(task, `"${task.argv.join(' ')}". ${advice}`);
  }
  const table = await processTable(task);
  const tasks = root === RUNC_ROOT ? tasksIn(table) : [];
  const stateOf = ({ owner: { name, pid, startedAt } }: Process) => ({
    id: name,
    pid,
    status: 'running',
    bundle: bundleOf(name),
    rootfs: `${bundleOf(name)}/rootfs`,
    created: formatTime(startedAt),
  });
  if (verb === 'list') {
    const rows = tasks
      .map(stateOf)
      .map((state) => [state.id, state.pid, state.status, state.bundle, state.created, 'root']);
    const header = ['ID', 'PID', 'STATUS', 'BUNDLE', 'CREATED', 'OWNER'];
    return printTable(task, isQuiet ? rows.map((row) => row.slice(0, 1)) : [header, ...rows], 3, 12);
  }
  const error = (text: string) =>
    fail(task, `time="${formatTime(task.env.now())}" level=error msg=${JSON.stringify(text)}`);
  if (id === undefined)
    return error(`runc: "${verb}" requires ${verb === 'state' ? 'exactly' : 'a minimum of'} 1 argument(s)`);
  const found = tasks.find(({ owner }) => owner.name === id);
  if (found === undefined) return error('container does not exist');
  if (verb === 'ps')
    return (
      (await runChild(task, [
        'ps',
        '-fp',
        membersOf(table, found)
          .map(({ hostPid }) => hostPid)
          .join(),
      ])) ?? 1
    );
  if (verb === 'state') {
    const { sandbox } = found.owner.isolation ?? {};
    const annotations = {
      'io.kubernetes.cri.container-type': sandbox === id ? 'sandbox' : 'container',
      'io.kubernetes.cri.sandbox-id': sandbox,
    };
    await task.print(
      `${JSON.stringify({ ociVersion: '1.2.1', ...stateOf(found), annotations, owner: '' }, null, 2)}\n`,
    );
    return 0;
  }
  const signal = signalOf(signalName);
  if (signal === undefined) return error(`unknown signal "${signalName}"`);
  await sendSignal(task, table, found, signal);
  return 0;
};
