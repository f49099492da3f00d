import type { Program } from '../../sim/env.ts';
import { lateProgram } from '../../sim/late-program.ts';
import { kubelet } from '../kubelet/kubelet.ts';

const light = lateProgram(async () => (await import('./light-kubelet.ts')).lightKubelet);

/** Both kinds of node run a program named `kubelet`, so faults and trace readers treat them alike. */
export const anyKubelet: Program = (env) => (env.args['light'] === undefined ? kubelet : light)(env);
