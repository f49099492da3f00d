import type { Micros } from '../../sim/env.ts';
import type { Recording, Session } from '../../sim/session.ts';
import { PREFIX, readAs } from '../stores/parse.ts';
import { nodeReady } from '../stores/pods.ts';
import type { RunStores } from '../stores/run-state.ts';
import type { TraceState, TraceStore } from '../stores/trace-store.ts';
import type { World } from '../stores/world.ts';

/** After this virtual time, the page stops hurrying, because a fault prevents the boot. */
const LONGEST_BOOT = 180_000_000;

/** The run goes at full speed until every node is Ready and names resolve, then at 1× unless the user chose a speed. */
export async function bootCluster({ state, trace, view }: RunStores, session: Session): Promise<void> {
  const { machines } = state.getState();
  const nodes = machines.filter((machine) => machine.role === 'worker' || machine.role === 'control-plane');
  const { say } = view.getState();
  let ready = false;
  await new Promise<void>((resolve) => {
    const stop = trace.subscribe(({ live: { model, status } }) => {
      const late = status.now >= LONGEST_BOOT;
      if (!status.running || status.speed === Infinity) {
        if (!ready && nodes.length > 0 && nodes.every(({ name }) => nodeReady(model.world, name) === 'True')) {
          ready = true;
          say(`All ${nodes.length} nodes are Ready`);
        }
        if (!late && !(ready && resolvesNames(model.world))) return;
        if (!ready) say('Not every node is Ready yet');
        void session.setSpeed(1);
      }
      stop();
      resolve();
    });
  });
}

/** The Service of CoreDNS has a Ready pod. */
function resolvesNames({ objects }: World): boolean {
  for (const [key, stored] of objects) {
    if (!key.startsWith(`${PREFIX.endpointslices}kube-system/kube-dns-`)) continue;
    if (readAs('endpointslices', stored).endpoints?.some(({ conditions }) => conditions?.ready === true)) return true;
  }
  return false;
}

/** Replays a recording up to its end. Returns false if the result differs. */
export async function replay({ trace }: RunStores, session: Session, recording: Recording): Promise<boolean> {
  await session.runUntil(recording.until);
  const { hash } = await session.status();
  await shown(trace, recording.until);
  return hash === recording.hash;
}

/** Resolves when the page shows everything up to this time. */
function shown(trace: TraceStore, until: Micros): Promise<void> {
  const isShown = ({ live: { status } }: TraceState): boolean => status.now >= until || status.error !== undefined;
  if (isShown(trace.getState())) return Promise.resolve();
  return new Promise((resolve) => {
    const stop = trace.subscribe((state) => {
      if (!isShown(state)) return;
      stop();
      resolve();
    });
  });
}
