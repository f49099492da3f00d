import { BITNAMI_FILES } from '../linux/bitnami-libraries.ts';
import type { ImageFamily } from '../../oci/image.ts';

export interface Details {
  /** The program and its arguments. A pod's `args` replace the arguments after ` -- `. Default: `/app`. */
  readonly run?: string;
  readonly user?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly volume?: string;
  /** Files of the image that scripts in manifests use. */
  readonly files?: Readonly<Record<string, string>>;
  /** MB. Default: 12 in memory, 40 as download. */
  readonly memory?: number;
  readonly size?: number;
}

/** Describes an image. Without a host, `name` belongs to Docker Hub. A list of tags with `latest` is complete. */
export function family(name: string, program: string, tags: string, details: Details = {}): ImageFamily {
  const { run = '/app', user, env, volume, files, memory = 12, size = 40 } = details;
  const [entrypoint = '', cmd] = run.split(' -- ');
  const all = entrypoint.startsWith('/opt/bitnami/') ? { ...BITNAMI_FILES, ...files } : files;
  return {
    repository: /^[^/]+\.[^/]+\//.test(name) ? name : `docker.io/${name.includes('/') ? '' : 'library/'}${name}`,
    program,
    usage: { memory, adapts: true },
    config: {
      entrypoint: entrypoint.split(' '),
      ...(cmd === undefined ? {} : { cmd: cmd.split(' ') }),
      ...(user === undefined ? {} : { user }),
      ...(env === undefined ? {} : { env }),
      ...(volume === undefined ? {} : { volumes: [volume] }),
      ...(all === undefined ? {} : { files: all }),
    },
    tags: {
      versions: tags,
      exact: tags.split(' ').includes('latest'),
      variants: [{ layers: [3_640_000, size * 1_000_000] }],
    },
  };
}

/** The same image under several names. */
export function families(names: string, program: string, tags: string, details: Details): readonly ImageFamily[] {
  return names.split(' ').map((name) => family(name, program, tags, details));
}
