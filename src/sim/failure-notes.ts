// Notes that say why a command or a container failed.
import type { Micros, ProcessId, Protocol } from './basics.ts';
import type { PodPart } from './isolation.ts';

/** A tool that makes several calls has exited. Only its status tells whether a failed call mattered. */
export interface ClientNote {
  readonly type: 'client.end';
  readonly client: string;
  readonly took: Micros;
  readonly status: number;
  /** It is a kubectl command that changes objects. */
  readonly isWrite?: boolean;
  readonly settings?: ClientSettings | undefined;
}

/** Where kubectl got its server and credentials from. 'none': it found no server, and fell back to localhost:8080. */
export interface ClientSettings {
  readonly from: 'kubeconfig' | 'flags' | 'service account' | 'none';
  /** The kubeconfig that it read or looked for. */
  readonly path: string;
}

export type CertificateProblem = 'authority' | 'name' | 'validity' | 'other';

/** A TLS handshake failed. The note's source is the client, even if a proxy relayed the connection. */
export interface DistrustNote {
  readonly type: 'tls.failed';
  readonly connection: string;
  readonly dialled: string;
  readonly protocol: Protocol;
  readonly server: ProcessId;
  /** Whose certificate was rejected. */
  readonly holder: 'server' | 'client';
  readonly problem: CertificateProblem;
  readonly error: string;
}

/** An API server responded with 401. `client`: the program in the User-Agent header. */
export interface CredentialsNote {
  readonly type: 'authentication.failed';
  readonly client: string;
  readonly credential: 'certificate' | 'token' | 'none';
  readonly error: string;
}

/** `kubeadm join` couldn't verify the cluster: it has no signature for the token's ID, the token's secret is wrong, or the CA's hash is. */
export interface DiscoveryNote {
  readonly type: 'discovery.failed';
  readonly problem: 'token-id' | 'token-secret' | 'ca-hash';
  readonly tokenId: string;
}

/** A file operation of a container failed. */
export interface FileNote {
  readonly type: 'file.failed';
  /** For 'denied', the file or directory whose permissions decided. */
  readonly path: string;
  /** 'hidden': the image has the file, but a mount covers it. 'unmounted': only the machine has it. */
  readonly problem: FileProblem;
  /** The ID of the container that couldn't start, if the runtime found the problem. */
  readonly container?: string;
  readonly user: { readonly uid: number; readonly gid: number };
  readonly owner?: { readonly uid: number; readonly gid: number; readonly mode: number } | undefined;
}

export type FileProblem = 'denied' | 'not-owner' | 'not-executable' | 'read-only' | 'full' | 'hidden' | 'unmounted';

/** A process couldn't listen on a port, because another one has it. */
export interface PortNote {
  readonly type: 'port.taken';
  readonly port: number;
  readonly holder: { readonly id: ProcessId; readonly program: string; readonly partOf: PodPart | undefined };
}
