import { newSecret } from './guard.ts';
import { LATEST_VERSION, parseMinorVersion } from '../api/releases.ts';
import { parseTopology, type Topology } from '../cluster/topology.ts';
import { parseWords, UsageError } from '../lib/node-arguments.ts';
import type { Speed } from '../sim/session.ts';

export interface ServeOptions {
  readonly topology: Topology;
  /** The path of a snapshot. Once it is read, it replaces the topology's machines. */
  readonly snapshot?: string | undefined;
  readonly seed: number;
  readonly speed: Speed;
  /** 0: any free port. */
  readonly port: number;
  readonly kubeconfig: string | undefined;
  /** The file in which the run is saved when it ends. */
  readonly recording: string | undefined;
}

export const SERVE_FLAGS =
  '[--port N] [--snapshot FILE] [--kubernetes-version 1.36] [--control-planes 3] [--workers 3] [--nodes full|light] [--external-etcd MEMBERS] [--zones 1] [--cloud true] [--seed 1] [--speed 1|max] [--kubeconfig FILE] [--recording FILE]';

const SHAPE_FLAGS = ['kubernetes-version', 'control-planes', 'workers', 'nodes', 'external-etcd', 'zones', 'cloud'];
const NAMES = [...SHAPE_FLAGS, 'snapshot', 'port', 'seed', 'speed', 'kubeconfig', 'recording'];

/** Reads the command line. Throws an error with a message for the user. */
export function parseServeOptions(words: readonly string[], command = 'npm run serve --'): ServeOptions {
  const given = readFlags(words, `usage: ${command} ${SERVE_FLAGS}`);
  const number = (name: string, fallback: number, most: number): number => {
    const text = given.get(name);
    if (text === undefined) return fallback;
    const value = Number(text);
    if (!/^\d+$/.test(text) || value > most)
      throw new Error(`--${name} must be a whole number up to ${most}: got ${text}`);
    return value;
  };
  const conflict = given.has('snapshot') && SHAPE_FLAGS.find((name) => given.has(name));
  if (conflict) throw new Error(`--snapshot cannot be combined with --${conflict}: the snapshot decides`);
  const cloud = given.get('cloud') ?? 'false';
  if (cloud !== 'true' && cloud !== 'false') throw new Error(`--cloud must be true or false: got ${cloud}`);
  return {
    topology: parseTopology({
      version: parseMinorVersion(given.get('kubernetes-version') ?? LATEST_VERSION, '--kubernetes-version'),
      controlPlanes: number('control-planes', 3, 7),
      workers: number('workers', 3, 5_000),
      ...(given.has('external-etcd') ? { etcd: 'external', etcdMembers: number('external-etcd', 3, 5) } : {}),
      nodes: given.get('nodes') ?? 'full',
      zones: number('zones', 1, 3),
      cloud: cloud === 'true',
      door: true,
      secret: newSecret(),
    }),
    snapshot: given.get('snapshot'),
    seed: number('seed', 1, 0xffffffff),
    speed: speedOf(given.get('speed') ?? '1'),
    port: number('port', 0, 65_535),
    kubeconfig: given.get('kubeconfig'),
    recording: given.get('recording'),
  };
}

function readFlags(words: readonly string[], usage: string): ReadonlyMap<string, string> {
  try {
    return parseWords(words, { flags: NAMES, operands: [] }).flags;
  } catch (error) {
    throw error instanceof UsageError ? new Error(`${error.message}\n${usage}`) : error;
  }
}

function speedOf(text: string): Speed {
  if (text === 'max') return Infinity;
  const speed = Number(text);
  if (!(speed > 0) || speed === Infinity) throw new Error(`--speed must be a positive number or max: got ${text}`);
  return speed;
}
