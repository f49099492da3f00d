import type { TraceNote } from '../../sim/trace.ts';
import type { CatalogueEntry } from './images/releases.ts';

type Simulation = Pick<Extract<TraceNote, { type: 'container' }>, 'simulated' | 'standInPorts'>;

/** Programs of images that contain only a shell and tools. Kubarium executes their commands. */
const EXECUTED = new Set([
  'alpine',
  'bash',
  'busybox',
  'curl',
  'debian',
  'dnsutils',
  'kubectl',
  'kubectl-only',
  'pause',
  'scratch',
]);

/** Tells how Kubarium simulates the containers of an image. The cluster's own components are no imitations. */
export function simulationOf(family: CatalogueEntry['family'] | undefined): Simulation {
  if (family === undefined || family.ownWorker !== undefined || EXECUTED.has(family.program)) return {};
  return { simulated: family.program.startsWith('sites/') ? 'stand-in' : 'model' };
}
