// Log lines of containerd for the calls that change something. Models internal/cri/instrument/instrumented_service.go.
import { CriPaths, type ContainerConfig, type PodSandboxConfig } from '../../api/protocols/cri.ts';
import { formatNanoTime } from '../../lib/time.ts';
import type { Env } from '../../sim/env.ts';
import { CriFailure } from './cri-error.ts';

/** As requests and answers come over the socket. */
interface Request {
  readonly config?: ContainerConfig & PodSandboxConfig;
  readonly podSandboxId?: string;
  readonly containerId?: string;
  readonly timeout?: number;
  readonly image?: string;
}
interface Answer {
  readonly podSandboxId?: string;
  readonly containerId?: string;
  readonly imageRef?: string;
}
type Describe = (request: Request) => string;

const sandbox: Describe = ({ config }) => {
  const { name, uid, namespace, attempt } = config?.metadata ?? {};
  return `&PodSandboxMetadata{Name:${name},Uid:${uid},Namespace:${namespace},Attempt:${attempt},}`;
};
const container: Describe = ({ config }) =>
  `&ContainerMetadata{Name:${config?.metadata.name},Attempt:${config?.metadata.attempt},}`;

const CALLS: Readonly<Record<string, { readonly what: Describe; readonly came?: (answer: Answer) => string }>> = {
  [CriPaths.runPodSandbox]: {
    what: (request) => `RunPodSandbox for ${sandbox(request)}`,
    came: ({ podSandboxId }) => `sandbox id "${podSandboxId}"`,
  },
  [CriPaths.stopPodSandbox]: { what: ({ podSandboxId }) => `StopPodSandbox for "${podSandboxId}"` },
  [CriPaths.removePodSandbox]: { what: ({ podSandboxId }) => `RemovePodSandbox for "${podSandboxId}"` },
  [CriPaths.createContainer]: {
    what: (request) => `CreateContainer within sandbox "${request.podSandboxId}" for ${container(request)}`,
    came: ({ containerId }) => `container id "${containerId}"`,
  },
  [CriPaths.startContainer]: { what: ({ containerId }) => `StartContainer for "${containerId}"` },
  [CriPaths.stopContainer]: {
    what: ({ containerId, timeout }) => `StopContainer for "${containerId}" with timeout ${timeout} (s)`,
  },
  [CriPaths.removeContainer]: { what: ({ containerId }) => `RemoveContainer for "${containerId}"` },
  [CriPaths.pullImage]: {
    what: ({ image }) => `PullImage "${image}"`,
    came: ({ imageRef }) => `image reference "${imageRef}"`,
  },
};

/** Runs a call and logs what came of it. */
export async function logged(env: Env, path: string, request: unknown, call: () => Promise<unknown>): Promise<unknown> {
  const known = CALLS[path];
  if (known === undefined) return call();
  const what = known.what(request as Request);
  if (path === CriPaths.pullImage) log(env, 'info', what);
  try {
    const answer = await call();
    log(env, 'info', `${what} returns ${known.came?.(answer as Answer) ?? 'successfully'}`);
    return answer;
  } catch (error) {
    if (error instanceof CriFailure) log(env, 'error', `${what} failed`, error.message);
    throw error;
  }
}

/** A line of logrus. */
function log(env: Env, level: 'info' | 'error', message: string, error?: string): void {
  const why = error === undefined ? '' : ` error=${JSON.stringify(error)}`;
  env.print(`time="${formatNanoTime(env.now())}" level=${level} msg=${JSON.stringify(message)}${why}\n`, 'stderr');
}
