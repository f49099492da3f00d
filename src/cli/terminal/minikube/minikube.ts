// minikube with the Docker driver. On an empty start it creates its own cluster, and otherwise it works with the ready-made one.
import { Flags } from '../../../lib/flags.ts';
import { refuse } from '../../../unix/commands/refuse.ts';
import { runChild } from '../../../unix/commands/run-child.ts';
import { checked } from '../../../unix/commands/usage/checked.ts';
import type { Command, Task } from '../../../unix/task.ts';
import type { Laptop } from '../laptop.ts';
import { EngineError } from '../local-clusters/engine.ts';
import { keepsReadyMade, useReadyMade } from '../local-clusters/ready-made.ts';
import { addons, dashboard } from './addons.ts';
import { COMMIT, Exit, say, VERSION, type Call, type Verb } from './call.ts';
import { copyAuthority } from './certificates.ts';
import { config, profile, readConfig } from './config.ts';
import { dockerEnv, image } from './image.ts';
import { pause, remove, start, stop, unpause } from './lifecycle.ts';
import { ip, node, ssh, status } from './nodes.ts';
import { readyMadeAddons, readyMadeStatus } from './ready-made.ts';
import { service, tunnel } from './service.ts';

const USAGE = `Kubarium has these minikube commands:

  minikube start [--nodes N] [--cpus N] [--memory SIZE] [--kubernetes-version VERSION]
                 [--addons NAME] [--ports HOST_PORT:PORT] [--cni false] [--ha] [-p PROFILE]
  minikube status|ip|stop|delete|pause|unpause|version
  minikube node add|list|start|stop|delete [NAME]
  minikube ssh [-n NODE] [-- COMMAND]
  minikube service NAME|list|--all [-n NAMESPACE] [--url]
  minikube tunnel
  minikube dashboard
  minikube addons list|enable|disable [NAME]
  minikube image build|load|ls|pull|rm [NAME]
  minikube docker-env [-u]
  minikube config get|set|unset|view
  minikube profile [list]
  minikube kubectl -- get pods`;

const VERBS: Readonly<Record<string, Verb>> = {
  ...{ addons, config, dashboard, image, ip, node, pause, profile, service, ssh, start, status, stop, tunnel, unpause },
  delete: remove,
  'docker-env': dockerEnv,
  help: (call) => say(call, USAGE),
  kubectl: async ({ task, operands }) => (await runChild(task, ['kubectl', ...operands])) ?? 1,
  version: (call) =>
    call.flags.bool('short', false)
      ? say(call, VERSION)
      : say(call, `minikube version: ${VERSION}`, `commit: ${COMMIT}`),
};

const needsOwnCluster: Verb = ({ task }) =>
  refuse(task, 'this command on a ready-made cluster. Select New cluster in the menu and start with only a laptop.');

const READY_MADE_VERBS: Readonly<Record<string, Verb>> = {
  ...VERBS,
  addons: readyMadeAddons,
  node: needsOwnCluster,
  pause: needsOwnCluster,
  profile: needsOwnCluster,
  status: readyMadeStatus,
  unpause: needsOwnCluster,
};

/** The options without a value, of those that usage/tools.ts lets through. */
const SWITCH = /^--(?:all|force|ha|help|https|keep-context-active|purge|short|unset|url)$/;

export const minikube =
  (laptop: Laptop): Command =>
  async (task) => {
    try {
      return (
        (laptop.isEmptyStart ? undefined : await keepReadyMade(task, laptop)) ??
        (await checked('minikube', () => run(task, laptop))(task))
      );
    } catch (error) {
      if (!(error instanceof Exit || error instanceof EngineError)) throw error;
      await task.printError(error instanceof Exit ? `${error.message}\n` : `❌  ${error.message}\n`);
      return error instanceof Exit ? error.code : 1;
    }
  };

/** `start`, `stop` and `delete` take any option here, because none can apply. */
async function keepReadyMade(task: Task, laptop: Laptop): Promise<number | undefined> {
  const words = task.argv.slice(1);
  const isProfile = (word = ''): boolean => word === '-p' || word === '--profile';
  const at = words.findIndex((word, index) => !word.startsWith('-') && !isProfile(words[index - 1]));
  if (words[at] === 'stop' || words[at] === 'delete') return keepsReadyMade(task);
  if (words[at] !== 'start') return undefined;
  const expected = { tool: 'minikube', context: 'minikube', nodeNames: ['minikube'] } as const;
  const code = await useReadyMade(task, laptop, expected, [...words.slice(at), ...words.slice(0, at)]);
  if (code === 0) await copyAuthority({ task }, 'cp-1');
  return code;
}

async function run(task: Task, laptop: Laptop): Promise<number> {
  const call = readCall(task, laptop);
  const [given = 'help', ...operands] = call.operands;
  const name = call.flags.bool('help', false) ? 'help' : given;
  const verbs = laptop.isEmptyStart ? VERBS : READY_MADE_VERBS;
  if (!Object.hasOwn(verbs, name)) throw new Exit(1, `unknown command "${name}" for "minikube"`);
  return (await verbs[name]?.({ ...call, operands })) ?? 0;
}

/** The usage check has given each option its long name, and its value a word of its own. */
function readCall(task: Task, laptop: Laptop): Call {
  const values = new Map<string, string[]>();
  const operands: string[] = [];
  const rest = task.argv.slice(1);
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, name, attached] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name !== undefined) {
      const value = attached ?? (SWITCH.test(word) ? 'true' : rest.shift());
      if (value === undefined && operands[1] !== 'build') throw new Exit(14, `Error: flag needs an argument: ${word}`);
      values.set(name, [...(values.get(name) ?? []), value ?? '']);
    } else if (word === '--') operands.push(...rest.splice(0));
    else operands.push(word, ...(operands[0] === 'kubectl' ? rest.splice(0) : []));
  }
  const flags = new Flags(values);
  const name = flags.get('profile') ?? task.vars.get('MINIKUBE_PROFILE') ?? readConfig(task)['profile'] ?? 'minikube';
  return { task, laptop, flags, operands, profile: name };
}
