// What a node's kubelet, container runtime and kube-proxy report.
import type { Micros } from '../../sim/basics.ts';

declare module '../../sim/vocabulary.ts' {
  interface Notes {
    node: NodeNote;
  }
}

type NodeNote =
  | {
      readonly type: 'pod.sandbox';
      readonly pod: string;
      readonly uid: string;
      readonly node: string;
      readonly ip?: string;
      readonly id?: string;
      readonly hostname?: string;
      readonly state: 'ready' | 'gone';
    }
  | {
      readonly type: 'container';
      readonly pod: string;
      readonly uid: string;
      readonly container: string;
      readonly id: string;
      readonly node: string;
      /** 'stopping': the runtime has signalled it to stop, but it is still running. */
      readonly state: 'created' | 'running' | 'stopping' | 'exited';
      readonly code?: number;
      /**
       * 'stand-in': Kubarium does not run the program. 'model': it imitates the program, as with nginx. Absent: it executes the commands.
       * 'light': its node is light, so it has no process.
       * A second note with the state 'running' follows if a stand-in starts later, for example from a script.
       */
      readonly simulated?: 'stand-in' | 'model' | 'light';
      /** The ports that the stand-in listens on. */
      readonly standInPorts?: readonly number[];
    }
  /** A container needs much more memory than before. `container`: its id. */
  | { readonly type: 'memory'; readonly container: string; readonly bytes: number }
  | {
      readonly type: 'probe';
      readonly pod: string;
      readonly uid: string;
      readonly container: string;
      readonly probe: 'liveness' | 'readiness' | 'startup';
      readonly result: 'success' | 'failure';
      readonly text?: string;
    }
  | {
      readonly type: 'pull';
      readonly image: string;
      readonly node: string;
      readonly state: 'started' | 'done' | 'failed';
      readonly text?: string;
    }
  | {
      readonly type: 'proxy.sync';
      readonly node: string;
      readonly full: boolean;
      readonly services: number;
      readonly endpoints: number;
    }
  | FileNote
  | PodStepNote
  /** A kubelet has started for the Node of this name, which need not be its machine's. */
  | { readonly type: 'node.name'; readonly name: string };

/** A kubelet has begun a step for a Pod. Capitalized steps are CRI calls, and one that fails is noted again with its error. */
export interface PodStepNote {
  readonly type: 'pod.step';
  readonly pod: string;
  readonly uid: string;
  readonly step:
    | 'RunPodSandbox'
    | 'PullImage'
    | 'CreateContainer'
    | 'StartContainer'
    | 'back-off'
    | 'preStop'
    | 'StopContainer'
    | 'StopPodSandbox';
  readonly container?: string;
  /** The image to pull, or the reason for a back-off or a stop. */
  readonly detail?: string;
  readonly error?: string;
  /** The length of a back-off, or what is left of the grace period. */
  readonly wait?: Micros;
}

/** A file operation failed in a container. */
export interface FileNote {
  readonly type: 'file.failed';
  /** For 'denied', the file or directory whose permissions denied access. */
  readonly path: string;
  /** 'hidden': the image has the file, but a mount covers it. 'unmounted': only the machine has it. */
  readonly problem: FileProblem;
  /** The ID of the container that couldn't start, if the runtime found the problem. */
  readonly container?: string;
  readonly user: { readonly uid: number; readonly gid: number };
  readonly owner?: { readonly uid: number; readonly gid: number; readonly mode: number } | undefined;
}

export type FileProblem = 'denied' | 'not-owner' | 'not-executable' | 'read-only' | 'full' | 'hidden' | 'unmounted';
