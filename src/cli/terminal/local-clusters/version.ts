import { MINOR_VERSIONS, RELEASES, type MinorVersion } from '../../../api/releases.ts';
import type { Task } from '../../../unix/task.ts';
import { EngineError } from './engine.ts';

/** Takes `v1.35.1`, `1.35` or an image tag such as `v1.35.0-k3s1`. Every patch version gets the one that Kubarium simulates. */
export function parseVersion(text: string): MinorVersion {
  const minor = /^v?(\d+\.\d+)(?:$|[.-])/.exec(text)?.[1];
  const version = MINOR_VERSIONS.find((each) => each === minor);
  if (version !== undefined) return version;
  const available = MINOR_VERSIONS.map((each) => RELEASES[each].gitVersion).join(' and ');
  throw new EngineError(`Kubernetes ${text} isn't available. Kubarium simulates ${available}.`);
}

/** Says so if the text names another patch version than the one that the nodes get. */
export async function noteOtherPatch(task: Task, text = ''): Promise<void> {
  const patch = /^v?(\d+\.\d+\.\d+)/.exec(text)?.[1];
  if (patch === undefined) return;
  const version = parseVersion(text);
  const { gitVersion } = RELEASES[version];
  if (gitVersion !== `v${patch}`)
    await task.printError(
      `Kubarium simulates one release of Kubernetes ${version}, so the nodes run ${gitVersion} instead of v${patch}.\n`,
    );
}

/** The tag of a node image, without its digest. */
export const imageTag = (image: string): string | undefined => /:([^:/]+)$/.exec(image.replace(/@.*/, ''))?.[1];
