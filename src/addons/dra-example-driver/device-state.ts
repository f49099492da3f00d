import { emitYaml } from '../../lib/yaml/index.ts';
import type { CdiSpec, PreparedDevice } from '../../api/protocols/dra.ts';
import type { DeviceAllocationResult, ResourceClaim } from '../../api/types.gen.ts';
import type { Disk } from '../../sim/env.ts';

interface Options {
  readonly driver: string;
  readonly nodeName: string;
  readonly cdiRoot: string;
  readonly checkpoint: string;
}

/** The claims that are prepared on this node, and the files that tell the container runtime about their devices. */
export class DeviceState {
  readonly #disk: Disk;
  readonly #options: Options;
  readonly #claims: Map<string, readonly PreparedDevice[]>;

  constructor(disk: Disk, options: Options) {
    this.#disk = disk;
    this.#options = options;
    this.#claims = new Map(Object.entries(JSON.parse(disk.read(options.checkpoint) ?? '{}') as object));
    const env = [`KUBERNETES_NODE_NAME=${options.nodeName}`, `DRA_RESOURCE_DRIVER_NAME=${options.driver}`];
    this.#describe('common', [{ name: 'common', containerEdits: { env } }]);
  }

  prepare({ metadata, status }: ResourceClaim): readonly PreparedDevice[] {
    const { uid = '' } = metadata;
    const known = this.#claims.get(uid);
    if (known !== undefined) return known;
    const { results = [], config } = status?.allocation?.devices ?? {};
    const own = results.filter(({ driver }) => driver === this.#options.driver);
    this.#describe(
      uid,
      own.map(({ device, request }) => ({
        name: `${uid}-${device}`,
        containerEdits: { env: variablesOf(device, uid, sharingOf(config, request)) },
      })),
    );
    const prepared = own.map(({ request, pool, device }) => ({
      requestNames: [request],
      poolName: pool,
      deviceName: device,
      cdiDeviceIds: [`${this.#kind}=common`, `${this.#kind}=${uid}-${device}`],
    }));
    this.#claims.set(uid, prepared);
    this.#save();
    return prepared;
  }

  unprepare(uid: string): void {
    this.#disk.remove(this.#path(uid));
    this.#claims.delete(uid);
    this.#save();
  }

  get #kind(): string {
    return `k8s.${this.#options.driver}/gpu`;
  }

  #path(id: string): string {
    return `${this.#options.cdiRoot}/${this.#kind.replace('/', '-')}_${id}.yaml`;
  }

  #describe(id: string, devices: CdiSpec['devices']): void {
    this.#disk.write(this.#path(id), emitYaml({ cdiVersion: '0.3.0', containerEdits: {}, devices, kind: this.#kind }));
  }

  #save(): void {
    this.#disk.write(this.#options.checkpoint, JSON.stringify(Object.fromEntries(this.#claims)));
  }
}

interface Sharing {
  readonly strategy?: string;
  readonly timeSlicingConfig?: { readonly interval?: string };
  readonly spacePartitioningConfig?: { readonly partitionCount?: number };
}

/** The settings of a GpuConfig. The last one is the most important. */
function sharingOf(config: DeviceAllocationResult['config'], request: string): Sharing {
  const found = (config ?? [])
    .filter(({ requests = [] }) => requests.length === 0 || requests.includes(request))
    .at(-1);
  const { sharing } = (found?.opaque?.parameters ?? {}) as { readonly sharing?: Sharing };
  return sharing ?? {};
}

function variablesOf(device: string, claim: string, sharing: Sharing): readonly string[] {
  const { strategy = 'TimeSlicing', timeSlicingConfig, spacePartitioningConfig } = sharing;
  const name = `GPU_DEVICE_${device.slice('gpu-'.length)}`;
  const detail =
    strategy === 'TimeSlicing'
      ? `TIMESLICE_INTERVAL=${timeSlicingConfig?.interval ?? 'Default'}`
      : `PARTITION_COUNT=${spacePartitioningConfig?.partitionCount ?? 1}`;
  return [
    `${name}_RESOURCE_CLAIM=${claim}`,
    `${name}=${device}`,
    `${name}_SHARING_STRATEGY=${strategy}`,
    `${name}_${detail}`,
  ];
}
