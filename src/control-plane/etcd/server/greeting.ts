// The first messages between members: identity, purpose, and acceptance. Models the headers of server/etcdserver/api/rafthttp
// (http.go, util.go)
import type { Member } from '../../../api/protocols/etcd.ts';
import { isObject } from '../../../lib/json.ts';

export interface Hello {
  /** members: a joining member asks only for the list of members. */
  readonly wants: 'raft' | 'members';
  readonly clusterId: string;
  readonly from: string;
  readonly to: string;
  /** X-PeerURLs: the sender's addresses, for members that do not know it yet. */
  readonly peerUrls: readonly string[];
}

export interface ClusterInfo {
  readonly clusterId: string;
  readonly members: readonly Member[];
}

export type Welcome = { readonly info?: ClusterInfo } | { readonly refused: string; readonly removed?: true };

export function parseHello(payload: string): Hello | undefined {
  const value = parse(payload);
  return isObject(value) && typeof value['wants'] === 'string' && typeof value['from'] === 'string'
    ? (value as unknown as Hello)
    : undefined;
}

export function parseWelcome(payload: string): Welcome | undefined {
  const value = parse(payload);
  return isObject(value) ? (value as unknown as Welcome) : undefined;
}

function parse(payload: string): unknown {
  try {
    return JSON.parse(payload);
  } catch {
    return undefined;
  }
}
