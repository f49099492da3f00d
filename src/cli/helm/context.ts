import type { Task } from '../../unix/task.ts';
import type { Context as KubectlContext } from '../kubectl/command.ts';
import { GLOBAL_FLAGS as KUBECTL_FLAGS } from '../kubectl/common-flags.ts';
import { parseArgs, type FlagSpec, type ParsedFlags } from '../kubectl/flags.ts';
import type { KubectlIo } from '../kubectl/io.ts';
import { createContext as createKubectlContext } from '../kubectl/kubectl.ts';
import { str } from '../kubectl/object.ts';
import { Server } from '../kubectl/server.ts';
import { goQuote } from '../text/go-quote.ts';
import { helmVersion } from './chart/capabilities.ts';
import type { Context } from './command.ts';
import { HelmError } from './errors.ts';
import type { Downloads } from './repository/downloads.ts';

export const GLOBAL_FLAGS: readonly FlagSpec[] = [
  { name: 'debug', type: 'bool', usage: 'also print the values and manifests' },
  { name: 'kube-apiserver', type: 'string', usage: 'the address of the API server' },
  { name: 'kube-as-group', type: 'array', usage: 'a group to impersonate' },
  { name: 'kube-as-user', type: 'string', usage: 'the user to impersonate' },
  { name: 'kube-context', type: 'string', usage: 'the kubeconfig context to use' },
  { name: 'kube-token', type: 'string', usage: 'a bearer token for the API server' },
  { name: 'kubeconfig', type: 'string', usage: 'the kubeconfig file to use' },
  { name: 'namespace', short: 'n', type: 'string', usage: 'the namespace to work in' },
];

const KUBECTL_NAMES = {
  'kube-apiserver': 'server',
  'kube-as-group': 'as-group',
  'kube-as-user': 'as',
  'kube-context': 'context',
  'kube-token': 'token',
  kubeconfig: 'kubeconfig',
};

export function createContext(task: Task, io: KubectlIo, flags: ParsedFlags, downloads: Downloads): Context {
  const loadConfig = () => io.config(flags.string('kubeconfig') || undefined).load();
  let kube: KubectlContext | undefined;
  let namespace = flags.string('namespace');
  return {
    task,
    client: io.release,
    flags,
    args: flags.args,
    reader: io.files,
    downloads,
    out: io.stdout,
    err: io.stderr,
    get namespace() {
      if (namespace !== '') return namespace;
      const { contexts, currentContext } = loadConfig();
      namespace = str(contexts, flags.string('kube-context') || currentContext, 'namespace') || 'default';
      return namespace;
    },
    kube() {
      if (kube !== undefined) return kube;
      const name = flags.string('kube-context');
      if (name !== '' && !Object.hasOwn(loadConfig().contexts, name))
        throw new HelmError(`context ${goQuote(name)} does not exist`);
      kube = connect(io, flags);
      return kube;
    },
  };
}

function connect(io: KubectlIo, flags: ParsedFlags): KubectlContext {
  const argv = Object.entries(KUBECTL_NAMES).flatMap(([name, kubectlName]) =>
    flags.list(name).map((value) => `--${kubectlName}=${value}`),
  );
  const kube = createKubectlContext(io, 'helm', parseArgs(KUBECTL_FLAGS, argv), {});
  const headers = { ...kube.server.headers, 'user-agent': `Helm/${helmVersion(io.release).Version.slice(1)}` };
  return { ...kube, server: new Server(kube.io, headers, kube.server.log) };
}
