import { argvOf } from '../../lib/flags.ts';
import type { Program, ProgramTable } from '../../sim/env.ts';

/** The recorded cluster: a separate control plane and three nodes. */
export const TOPOLOGY = {
  controlPlanes: 1,
  workers: 3,
  workerPrefix: 'hollow-node-',
  firstWorker: 0,
  controlPlaneNodes: false,
  door: false,
} as const;

/** The recorded nodes have one CPU and 3840Mi for pods. */
const MACHINE = ['--capacity-cpu=1', '--capacity-memory=3940Mi'];

/** The recorded clusters had no addons. Only kindnet is necessary, because nodes without a network are not Ready. */
export function withoutAddons(programs: ProgramTable): ProgramTable {
  const kubeadm: Program = (env) => {
    const given: Program | undefined = programs['kubeadm'];
    const list = (folder: string): string[] => env.disk.list(folder).filter((path) => path.endsWith('/kindnet.yaml'));
    given?.({ ...env, disk: { ...env.disk, list } });
  };
  return { ...programs, kubeadm };
}

/** Runs the same programs on machines of the recorded size. */
export function withMachines(programs: ProgramTable): ProgramTable {
  const kubelet: Program = (env) => {
    const given: Program | undefined = programs['kubelet'];
    given?.({ ...env, args: { ...env.args, argv: [...argvOf(env.args), ...MACHINE] } });
  };
  // One session leaves a pod behind, and later ones show it. The real scheduler broke that tie for this node.
  const recorded = (subject: string) => (subject.startsWith('node g5/this-name-') ? ['hollow-node-1'] : []);
  const scheduler: Program = (env) => programs['kube-scheduler']?.({ ...env, choices: { ...env.choices, recorded } });
  return { ...withoutAddons(programs), kubelet, 'kube-scheduler': scheduler };
}
