// Applies faults on Pods to their packets. Without such a fault, each function here only checks that there is none.
import type { Micros } from '../env.ts';
import type { FaultHit } from '../fault-scope.ts';
import { hash32 } from '../random.ts';
import { blockedAlong, sendAlong, type Passage } from './network.ts';
import type { Blocked, Dial, Host, Interception, PodFault, World } from './world.ts';

type Path = readonly Host[];

/** Decides the fate of a packet on either path of a connection or UDP exchange. */
export function sendOver(
  world: World,
  dial: Dial,
  path: Path,
  name: string,
  sequence: number,
  cause: string | undefined,
): Passage | Blocked {
  const passage = sendAlong(world, path, name, sequence);
  if (world.podFaults.length === 0 || 'why' in passage) return passage;
  let { latency } = passage;
  for (const fault of faultsOn(world, dial, path)) {
    if (isAmong(world, fault.loss ?? 0, `${name} ${fault.key}`, sequence)) {
      recordHit(world, fault, dial, { effect: 'drop' }, cause);
      return blockedBy(fault, path);
    }
    if (fault.delay === undefined) continue;
    const delay: Micros = fault.delay + (hash32(world.seed + 1, name, sequence) % ((fault.jitter ?? 0) + 1));
    recordHit(world, fault, dial, { effect: 'delay', delay }, cause);
    latency += delay;
  }
  return { ...passage, latency };
}

/** The link, machine or fault that blocks every packet on this path now. */
export function blockedOver(world: World, dial: Dial, path: Path): Blocked | undefined {
  const blocked = blockedAlong(world, path);
  if (world.podFaults.length === 0 || blocked !== undefined) return blocked;
  const cut = faultsOn(world, dial, path).find(isCut);
  return cut && blockedBy(cut, path);
}

/** A message that waits behind a lost one never leaves, but the fault has stopped it all the same. */
export function recordHeldBack(world: World, dial: Dial, path: Path, cause: string | undefined): void {
  if (world.podFaults.length === 0) return;
  for (const fault of faultsOn(world, dial, path))
    if (fault.loss !== undefined) recordHit(world, fault, dial, { effect: 'drop' }, cause);
}

/** What a fault does with a client's message in place of the server. */
export function intercept(
  world: World,
  dial: Dial,
  payload: string,
  sequence: number,
  cause: string | undefined,
): Interception | undefined {
  if (world.podFaults.length === 0) return undefined;
  for (const fault of faultsOn(world, dial, dial.path)) {
    const answer = fault.answer?.(payload, dial);
    if (answer === undefined || !isAmong(world, answer.share, `${dial.subject} ${fault.key}`, sequence)) continue;
    recordHit(world, fault, dial, answer.hit, cause);
    return answer;
  }
  return undefined;
}

/** The UID of the Pod at each end. */
export function podsAt({ path, clientIp, serverIp }: Dial): Pick<FaultHit, 'client' | 'server'> {
  return { client: path[0]?.podUids.get(clientIp), server: path.at(-1)?.podUids.get(serverIp) };
}

export const ALL_PACKETS = 1_000_000;

const isCut = ({ loss }: PodFault): boolean => loss === ALL_PACKETS;

const faultsOn = (world: World, dial: Dial, path: Path): PodFault[] =>
  world.podFaults.filter((fault) => fault.concerns(dial, path !== dial.path));

const isAmong = (world: World, share: number, name: string, sequence: number): boolean =>
  hash32(world.seed + 4, name, sequence) % ALL_PACKETS < share;

function blockedBy(fault: PodFault, path: Path): Blocked {
  const where = [path[0]?.name ?? '', path.at(-1)?.name ?? ''] as const;
  return { where, why: isCut(fault) ? 'cut' : 'loss', fault: fault.id };
}

function recordHit(
  world: World,
  { id }: PodFault,
  dial: Dial,
  hit: Pick<FaultHit, 'effect' | 'delay' | 'status'>,
  cause: string | undefined,
): void {
  if (!world.trace.observed) return;
  const ends = { ...podsAt(dial), ...(dial.isProbe && { isProbe: true as const }) };
  world.trace.record('kernel', { kind: 'fault-hit', fault: id, connection: dial.id, ...hit, ...ends }, cause);
}
