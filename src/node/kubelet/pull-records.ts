import type { PullLogin } from '../../api/protocols/cri.ts';
import { isObject, readJson } from '../../lib/json.ts';
import { shortHash } from '../../lib/short-hash.ts';
import type { Disk } from '../../sim/env.ts';

interface PullRecord {
  readonly credentialMapping?: Readonly<
    Record<string, { readonly kubernetesSecrets: readonly { readonly credentialHash: string }[] } | undefined>
  >;
}

/**
 * If the kubelet has pulled an image with a login, only pods with the same login may use it, even if it is on the node. Other images have
 * no record, and all pods may use them. Models pkg/kubelet/images/pullmanager.
 */
export class PullRecords {
  readonly #disk: Disk;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /** `login` is only asked if it matters. */
  async mayUse(imageRef: string, image: string, login: () => Promise<PullLogin | undefined>): Promise<boolean> {
    const record = this.#read(imageRef);
    if (record === undefined) return true;
    const secrets = record.credentialMapping?.[repositoryOf(image)]?.kubernetesSecrets ?? [];
    const own = hashOf(await login());
    return secrets.some(({ credentialHash }) => credentialHash === own);
  }

  /** Remembers a successful pull. */
  add(imageRef: string, image: string, login: PullLogin | undefined): void {
    const path = pathOf(imageRef);
    const credentialHash = hashOf(login);
    if (credentialHash === undefined) return this.#disk.remove(path);
    const { credentialMapping = {} } = this.#read(imageRef) ?? {};
    const repository = repositoryOf(image);
    const others = (credentialMapping[repository]?.kubernetesSecrets ?? []).filter(
      (secret) => secret.credentialHash !== credentialHash,
    );
    const record = {
      kind: 'ImagePulledRecord',
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      imageRef,
      credentialMapping: { ...credentialMapping, [repository]: { kubernetesSecrets: [...others, { credentialHash }] } },
    };
    this.#disk.write(path, JSON.stringify(record));
    this.#disk.fsync(() => {});
  }

  /** With a damaged record, every pod must pull the image again. */
  #read(imageRef: string): PullRecord | undefined {
    const text = this.#disk.read(pathOf(imageRef));
    if (text === undefined) return undefined;
    const record = readJson(text);
    return isObject(record) ? record : {};
  }
}

const pathOf = (imageRef: string): string => `/var/lib/kubelet/image_manager/pulled/${imageRef.replace(':', '-')}`;

const hashOf = (login: PullLogin | undefined): string | undefined =>
  login === undefined ? undefined : shortHash(`${login.username}:${login.password}`);

/** `registry.example.com/team/shop:1.0` → `registry.example.com/team/shop`. */
const repositoryOf = (image: string): string => image.replace(/@.*$|:[^:/]*$/, '');
