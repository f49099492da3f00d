/**
 * The contract between a kubelet and the drivers of devices on its machine. JSON over `POST /Method` stands for gRPC. Models
 * k8s.io/kubelet/pkg/apis/pluginregistration/v1 and dra/v1.
 */
export interface DraMethods {
  /** On the driver's socket in the registration directory. */
  readonly getInfo: {
    readonly request: object;
    readonly response: { readonly type: string; readonly name: string; readonly endpoint: string };
  };
  readonly notifyRegistrationStatus: {
    readonly request: { readonly pluginRegistered: boolean; readonly error?: string };
    readonly response: object;
  };
  /** On the driver's own socket. */
  readonly nodePrepareResources: {
    readonly request: { readonly claims: readonly ClaimReference[] };
    readonly response: { readonly claims: Readonly<Record<string, Prepared>> };
  };
  readonly nodeUnprepareResources: {
    readonly request: { readonly claims: readonly ClaimReference[] };
    readonly response: { readonly claims: Readonly<Record<string, { readonly error?: string }>> };
  };
}

export interface ClaimReference {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

/** The devices of one claim, or the reason why they are not ready. */
export interface Prepared {
  readonly devices?: readonly PreparedDevice[];
  readonly error?: string;
}

export interface PreparedDevice {
  readonly requestNames: readonly string[];
  readonly poolName: string;
  readonly deviceName: string;
  /** Names for the container runtime: `k8s.gpu.example.com/gpu=common`. */
  readonly cdiDeviceIds: readonly string[];
}

export const DRA_PLUGIN = 'DRAPlugin';

export const DraPaths: Readonly<Record<keyof DraMethods, string>> = {
  getInfo: '/pluginregistration.Registration/GetInfo',
  notifyRegistrationStatus: '/pluginregistration.Registration/NotifyRegistrationStatus',
  nodePrepareResources: '/k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin/NodePrepareResources',
  nodeUnprepareResources: '/k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin/NodeUnprepareResources',
};

/** A file of the Container Device Interface: what the runtime changes in containers that use a device. */
export interface CdiSpec {
  readonly cdiVersion: string;
  readonly kind: string;
  readonly devices: readonly {
    readonly name: string;
    readonly containerEdits: { readonly env?: readonly string[] };
  }[];
}

/** Directories that the runtime searches for such files. */
export const CDI_DIRECTORIES = ['/etc/cdi', '/var/run/cdi'];
