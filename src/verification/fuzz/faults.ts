import { SECOND, type Micros, type Random } from '../../sim/env.ts';
import type { Input } from '../../sim/session.ts';
import {
  controlPlaneMachines,
  etcdMachines,
  namesOf,
  workerMachines,
  zonesOf,
  type Topology,
} from '../../cluster/topology.ts';
import { oneOf } from './typing.ts';

/** Styles of faults: any, or frequent ones that change the leading scheduler or controller manager or the clocks. */
export const FAULT_STYLES = ['any', 'leaders', 'clocks'] as const;
export type FaultStyle = (typeof FAULT_STYLES)[number];

type Choice = readonly [inject: string, heal: string | undefined];

export function faults(random: Random, topology: Topology, from: Micros, until: Micros, style: FaultStyle): Input[] {
  const inputs: Input[] = [];
  const pause = style === 'any' ? { least: 15, more: 45 } : { least: 4, more: 8 };
  for (
    let at = from + random.below(20) * SECOND;
    at < until - 30 * SECOND;
    at += (pause.least + random.below(pause.more)) * SECOND
  ) {
    const [inject, heal] = oneOf<Choice>(random, choicesOf[style](random, topology), ['heal all', undefined]);
    inputs.push({ at, kind: 'fault', command: inject });
    if (heal !== undefined) inputs.push({ at: at + (5 + random.below(60)) * SECOND, kind: 'fault', command: heal });
  }
  return inputs;
}

function leaderFaults(random: Random, topology: Topology): Choice[] {
  const machine = oneOf(random, namesOf(controlPlaneMachines(topology)), 'cp-1');
  return [
    [`power-off ${machine}`, `power-on ${machine}`],
    ...['kube-scheduler', 'kube-controller-manager'].flatMap((name): Choice[] => [
      [`kill ${machine}/${name}`, undefined],
      [`pause ${machine}/${name}`, 'heal pause'],
      [`slow ${machine}/${name} ${2 + random.below(60)}x`, 'heal slow'],
    ]),
  ];
}

/** The clocks of two lease holders differ by more than the lease duration. */
function clockFaults(random: Random, topology: Topology): Choice[] {
  const machine = oneOf(random, namesOf(controlPlaneMachines(topology)), 'cp-1');
  const sign = random.chance(1, 2) ? '+' : '-';
  return [[`clock-skew ${machine} ${sign}${1 + random.below(120)}s`, 'heal clock-skew']];
}

function cloudFaults(random: Random, topology: Topology, controlPlane: string): Choice[] {
  return [
    ['cloud-broken', 'heal cloud-broken'],
    ['cloud-slow', 'heal cloud-slow'],
    ['cloud-throttled', 'heal cloud-throttled'],
    [`zone-outage ${oneOf(random, zonesOf(topology), '')}`, 'heal zone-outage'],
    [`kill ${controlPlane}/cloud-controller-manager`, undefined],
  ];
}

function faultChoices(random: Random, topology: Topology): Choice[] {
  const controlPlanes = namesOf(controlPlaneMachines(topology));
  const workers = namesOf(workerMachines(topology));
  const etcd = namesOf(etcdMachines(topology));
  const all = [...new Set([...etcd, ...controlPlanes, ...workers])];
  const one = (names: readonly string[]) => oneOf(random, names, 'cp-1');
  const machine = one(all);
  const other = one(['balancer', ...all].filter((name) => name !== machine));
  const some = all.filter(() => random.chance(1, 3));
  const side = some.length === 0 || some.length === all.length ? [machine] : some;
  const controlPlane = one(controlPlanes);
  const member = one(etcd);
  const component = one([
    `${member}/etcd`,
    ...['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'].map((name) => `${controlPlane}/${name}`),
  ]);
  const sign = random.chance(1, 2) ? '+' : '-';
  const skew = `${sign}${1 + random.below(120)}s`;
  return [
    ...(topology.cloud ? cloudFaults(random, topology, controlPlane) : []),
    [`power-off ${machine}`, `power-on ${machine}`],
    [`power-off ${controlPlane}`, `power-on ${controlPlane}`],
    [`partition ${machine}`, 'heal partition'],
    [`partition ${side.join(' ')}`, 'heal partition'],
    [`partition ${machine} -> ${other}`, 'heal partition'],
    [`partition ${other} -> ${machine}`, 'heal partition'],
    [`partition ${machine} | ${other}`, 'heal partition'],
    [`loss ${5 + random.below(30)}% ${machine}`, 'heal loss'],
    [`loss ${5 + random.below(30)}% --one-way ${machine}`, 'heal loss'],
    [`duplicate ${5 + random.below(60)}% ${machine}`, 'heal duplicate'],
    [`latency ${5 + random.below(200)}ms+-${1 + random.below(100)}ms ${machine}`, 'heal latency'],
    [`slow-disk ${member} ${10 + random.below(300)}ms`, 'heal slow-disk'],
    [`full-disk ${member}`, 'heal full-disk'],
    [`full-disk ${machine}`, 'heal full-disk'],
    [`torn-write ${member}`, `power-on ${member}`],
    [`clock-skew ${machine} ${skew}`, 'heal clock-skew'],
    [`clock-skew ${machine} ${sign}${1 + random.below(200)}ms/s`, 'heal clock-skew'],
    [`slow ${component} ${2 + random.below(60)}x`, 'heal slow'],
    [`slow ${machine} ${2 + random.below(20)}x`, 'heal slow'],
    [`pause ${machine}`, 'heal pause'],
    [`pause ${component}`, 'heal pause'],
    [`pause ${machine}/kubelet`, 'heal pause'],
    [`kill ${component}`, undefined],
    [`kill ${component}`, undefined],
    [`kill ${machine}/kubelet`, undefined],
    [`kill ${one(workers)}/containerd`, undefined],
  ];
}

const choicesOf: Readonly<Record<FaultStyle, (random: Random, topology: Topology) => Choice[]>> = {
  any: faultChoices,
  leaders: leaderFaults,
  clocks: clockFaults,
};
