// Turns the recent flows of requests into the lanes that the map draws.
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import type { World } from '../../observe/model/world.ts';
import type { Flow } from '../../observe/selectors/flows.ts';
import { loadOfPod } from '../../observe/selectors/load.ts';
import { holdText } from '../selectors/pod-hold.ts';

/** A lane between two machines. */
export interface OuterLane {
  readonly from: string;
  readonly to: string;
  readonly width: number;
  readonly isFailing: boolean;
  /** It leads from one node's rules to a Pod on another node. */
  readonly isPodNetwork: boolean;
}

/** One of a card's two lanes: that of successful requests, or that of failing ones. */
export interface InnerLane {
  /** This node's rules send requests into it. */
  isFromRules?: true;
  /** It continues to another node. */
  isCrossing?: true;
  /** The uids of the Pods at its ends. */
  readonly pods: string[];
  /** The subset that receives requests. The other Pods only send them. */
  readonly receivers: string[];
}

export interface NodeTraffic {
  /** The lane from outside to the rules. */
  entry?: Pick<OuterLane, 'width' | 'isFailing'>;
  readonly served: InnerLane;
  readonly failing: InnerLane;
  /** The uids of the Pods to which this node's rules send requests that fail. */
  readonly deadEnds: string[];
  /** By uid: why a Pod gets less CPU than it wants. */
  readonly held: Record<string, string>;
}

export interface Traffic {
  readonly lanes: readonly OuterLane[];
  readonly nodes: Readonly<Record<string, NodeTraffic>>;
}

/** Few steps, so that the chance of single requests doesn't make the lanes flicker. */
const widthOf = (share: number): number => (share > 0.75 ? 6 : share > 0.15 ? 3.5 : 2);

const emptyLane = (): InnerLane => ({ pods: [], receivers: [] });

/** `world` adds the Pods that wait for CPU. */
export function trafficOf(flows: readonly Flow[], world?: World): Traffic {
  const lanes = new Map<string, OuterLane>();
  const nodes: Record<string, NodeTraffic> = {};
  const on = (host: string): NodeTraffic =>
    (nodes[host] ??= { served: emptyLane(), failing: emptyLane(), deadEnds: [], held: {} });
  const add = (list: string[], uid: string): unknown => list.includes(uid) || list.push(uid);
  const keyOf = ({ from, to, pod = '', caller = '' }: Flow): string => `${from} ${to} ${pod} ${caller}`;
  for (const flow of flows.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))) {
    const { from, to, pod, caller, share, isFailing } = flow;
    if (pod === undefined) {
      on(to).entry = { width: widthOf(share), isFailing };
      lanes.set(`${from}>${to}`, { from, to, width: widthOf(share), isFailing, isPodNetwork: false });
      continue;
    }
    const [start, end] = [on(from), on(to)].map((node) => (isFailing ? node.failing : node.served));
    if (start === undefined || end === undefined) continue;
    start.isFromRules = true;
    add(end.pods, pod);
    add(end.receivers, pod);
    if (caller !== undefined) add(on(from).served.pods, caller);
    if (isFailing) add(on(from).deadEnds, pod);
    if (from === to) continue;
    start.isCrossing = end.isCrossing = true;
    lanes.set(`${[from, to].sort().join()} ${isFailing}`, { from, to, width: 2, isFailing, isPodNetwork: true });
  }
  for (const [process, { throttled, contended }] of world?.loads ?? []) {
    const sandbox = world && throttled + contended > 0 ? podOfProcess(world, process) : undefined;
    const text = world && sandbox && holdText(loadOfPod(world, sandbox.uid));
    if (text) on(sandbox.node).held[sandbox.uid] = text;
  }
  return { lanes: [...lanes.values()], nodes };
}
