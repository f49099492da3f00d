import type { PlacementName } from '../../sim/session.ts';
import type { OpenOptions } from '../session/hub.ts';
import { optionsOf } from '../session/options.ts';

/** `#seed=7&version=1.35&workers=5&zones=3&cloud=false&etcd=external&placement=pool` starts a run. */
export function optionsFromUrl(hash: string, gateway: boolean): OpenOptions {
  const words = new URLSearchParams(hash.replace(/^#/, ''));
  const topology: Record<string, number | string | boolean> = {};
  for (const name of ['version', 'etcd', 'nodes']) {
    const value = words.get(name);
    if (value !== null) topology[name] = value;
  }
  const cloud = words.get('cloud');
  if (cloud !== null) topology['cloud'] = cloud !== 'false';
  for (const name of ['bare', 'empty']) {
    const value = words.get(name) ?? 'false';
    if (value === 'false') continue;
    if (value !== 'true') throw new Error(`${name} must be true or false: got ${value}`);
    if (words.has('example') || words.has('tour'))
      throw new Error(`An example or the tour needs a running cluster, so it cannot be combined with ${name}=true.`);
    topology[name] = true;
  }
  for (const name of ['controlPlanes', 'workers', 'etcdMembers', 'zones']) {
    const value = words.get(name);
    if (value !== null) topology[name] = wholeNumber(value, name);
  }
  const seed = words.get('seed');
  const options = optionsOf(seed === null ? 1 : wholeNumber(seed, 'seed'), topology, gateway);
  const placement = words.get('placement');
  return placement === null ? options : { ...options, placement: placementOf(placement), fixed: true };
}

const PLACEMENTS: readonly PlacementName[] = ['workers', 'pool', 'in-thread'];

function placementOf(text: string): PlacementName {
  const found = PLACEMENTS.find((name) => name === text);
  if (found === undefined) throw new Error(`placement must be one of ${PLACEMENTS.join(', ')}: got ${text}`);
  return found;
}

function wholeNumber(text: string, name: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new Error(`${name} must be a whole number: got ${text}`);
  return Number(text);
}
