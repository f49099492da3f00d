import type { PullLogin } from '../../api/protocols/cri.ts';
import type { Container, Pod } from '../../api/types.gen.ts';
import { quote } from '../../api/status.ts';
import { createLimiter } from '../../client/throttle.ts';
import type { EventRecorder } from '../../client/contract.ts';
import { formatDuration } from '../../lib/duration.ts';
import { MILLISECOND, SECOND, type Env, type Micros } from '../../sim/env.ts';
import { BackOff } from './back-off.ts';
import type { KubeletConfig } from './config.ts';
import { RuntimeFailure, UNLIMITED, type CriClient } from './cri-client.ts';
import { containerRef, uidOf } from './format.ts';
import { PullRecords } from './pull-records.ts';
import { noteStep } from './step-note.ts';

export type PullOutcome =
  | { readonly image: string }
  | {
      readonly reason: string;
      readonly message: string;
    };

/** The login of the pod's pull secrets for an image. */
type LoginFor = (pod: Pod, image: string) => Promise<PullLogin | undefined>;

const INITIAL: Micros = 10 * SECOND;
const MAX: Micros = 300 * SECOND;

/** Makes sure that the node has a container's image. It pulls one image at a time, unless its configuration allows more. Models pkg/kubelet/images. */
export class ImagePuller {
  readonly #loginFor: LoginFor;
  readonly #env: Env;
  readonly #cri: CriClient;
  readonly #recorder: EventRecorder;
  readonly #backOff: BackOff;
  readonly #lastError = new Map<string, string>();
  readonly #records: PullRecords;
  readonly #queue: (() => void)[] = [];
  readonly #mayPull: () => boolean;
  #free: number;

  constructor(
    env: Env,
    cri: CriClient,
    recorder: EventRecorder,
    { parallel, qps, burst }: KubeletConfig['pulls'],
    loginFor: LoginFor,
  ) {
    this.#free = parallel;
    this.#mayPull = qps === 0 ? () => true : createLimiter(env, { qps, burst });
    this.#env = env;
    this.#cri = cri;
    this.#recorder = recorder;
    this.#loginFor = loginFor;
    this.#backOff = new BackOff(env, INITIAL, MAX);
    this.#records = new PullRecords(env.disk);
  }

  async ensure(pod: Pod, container: Container): Promise<PullOutcome> {
    const name = container.image ?? '';
    const ref = containerRef(pod, container);
    const warn = (reason: string, message: string): void => this.#recorder.event(ref, 'Warning', reason, message);
    const problem = imageNameProblem(name);
    if (problem !== undefined) {
      const message = `Failed to apply default image tag ${quote(name)}: couldn't parse image name ${quote(name)}: ${problem}`;
      warn('InspectFailed', message);
      return { reason: 'InvalidImageName', message };
    }
    const image = withDefaultTag(name);
    const policy = container.imagePullPolicy ?? 'IfNotPresent';
    let isUsable: boolean;
    try {
      const present = policy === 'Always' ? undefined : (await this.#cri.call('imageStatus', { image })).image;
      isUsable =
        present !== undefined && (await this.#records.mayUse(present.id, image, () => this.#loginFor(pod, image)));
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
      const message = `Failed to inspect image ${quote(name)}: ${error.rpcText}`;
      warn('InspectFailed', message);
      return { reason: 'ImageInspectError', message };
    }
    if (isUsable) {
      this.#recorder.event(
        ref,
        'Normal',
        'Pulled',
        `Container image ${quote(name)} already present on machine and can be accessed by the pod`,
      );
      return { image };
    }
    if (policy === 'Never') {
      const message = `Container image ${quote(name)} is not present with pull policy of Never`;
      warn('ErrImageNeverPull', message);
      return { reason: 'ErrImageNeverPull', message };
    }
    return this.#pull(pod, container, image);
  }

  async #pull(pod: Pod, container: Container, image: string): Promise<PullOutcome> {
    const name = container.image ?? '';
    const ref = containerRef(pod, container);
    const key = `${uidOf(pod)}_${name}`;
    if (this.#backOff.isInBackOffSinceUpdate(key)) {
      const text = `Back-off pulling image ${quote(name)}`;
      this.#recorder.event(ref, 'Normal', 'BackOff', text);
      const last = this.#lastError.get(key);
      return {
        reason: 'ImagePullBackOff',
        message: last === undefined ? text : `${text}: ${last}`,
      };
    }
    const auth = await this.#loginFor(pod, image);
    this.#recorder.event(ref, 'Normal', 'Pulling', `Pulling image ${quote(name)}`);
    const asked = this.#env.uptime();
    await this.#acquire();
    const started = this.#env.uptime();
    try {
      if (!this.#mayPull()) throw new RuntimeFailure('Unknown', 'pull QPS exceeded');
      const pull = { image, ...(auth === undefined ? {} : { auth }) };
      noteStep(this.#env, pod, 'PullImage', { container: container.name, detail: name });
      const { imageRef } = await this.#cri.call('pullImage', pull, UNLIMITED);
      this.#records.add(imageRef, image, auth);
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
      const text = error.code === 'Unknown' ? error.message : error.rpcText;
      this.#recorder.event(ref, 'Warning', 'Failed', `Failed to pull image ${quote(name)}: ${text}`);
      this.#backOff.next(key, this.#env.now());
      noteStep(this.#env, pod, 'PullImage', { container: container.name, detail: name, error: text });
      noteStep(this.#env, pod, 'back-off', {
        container: container.name,
        detail: 'ImagePullBackOff',
        wait: this.#backOff.get(key),
      });
      this.#lastError.set(key, `ErrImagePull: ${text}`);
      return { reason: 'ErrImagePull', message: text };
    } finally {
      this.#release();
    }
    const ended = this.#env.uptime();
    const took = (from: Micros): string => formatDuration(Math.floor((ended - from) / MILLISECOND) * MILLISECOND);
    const size = (await this.#sizeOf(image)) ?? 0;
    this.#recorder.event(
      ref,
      'Normal',
      'Pulled',
      `Successfully pulled image ${quote(name)} in ${took(started)} (${took(asked)} including waiting). Image size: ${size} bytes.`,
    );
    this.#lastError.delete(key);
    return { image };
  }

  async #sizeOf(image: string): Promise<number | undefined> {
    try {
      return (await this.#cri.call('imageStatus', { image })).image?.size;
    } catch (error) {
      if (error instanceof RuntimeFailure) return undefined;
      throw error;
    }
  }

  forget(uid: string): void {
    this.#backOff.forget(`${uid}_`);
    for (const key of this.#lastError.keys()) if (key.startsWith(`${uid}_`)) this.#lastError.delete(key);
  }

  async #acquire(): Promise<void> {
    if (this.#free > 0) {
      this.#free--;
      return;
    }
    const { promise, resolve } = this.#env.deferred<void>();
    this.#queue.push(resolve);
    await promise;
  }

  #release(): void {
    const next = this.#queue.shift();
    if (next === undefined) this.#free++;
    else next();
  }
}

/** Models ParseNormalizedNamed of distribution/reference. */
function imageNameProblem(name: string): string | undefined {
  if (/^[0-9a-f]{64}$/.test(name))
    return `invalid repository name (${name}), cannot specify 64-byte hexadecimal strings`;
  const [, host = ''] = /^([^/]*[.:A-Z][^/]*|localhost)\//.exec(name) ?? [];
  const rest = host === '' ? name : name.slice(host.length + 1);
  const [path = ''] = rest.split(/[:@]/);
  if (path !== path.toLowerCase()) {
    const shown = host === '' && !path.includes('/') ? `library/${path}` : path;
    return `invalid reference format: repository name (${shown}) must be lowercase`;
  }
  const valid =
    /^(?:[\w.-]+(?::\d+)?\/)?[a-z0-9]+(?:[._-]+[a-z0-9]+|\/[a-z0-9]+)*(?::[\w][\w.-]{0,127})?(?:@sha256:[0-9a-f]{64})?$/;
  return valid.test(name) ? undefined : 'invalid reference format';
}

/** Adds the default tag and changes nothing else. */
export function withDefaultTag(name: string): string {
  return /@sha256:|:[\w][\w.-]*$/.test(name.slice(name.lastIndexOf('/') + 1)) ? name : `${name}:latest`;
}
