import type { NriPod } from '../../api/protocols/nri.ts';
import { Namespaces, NetworkPolicies, Pods } from '../resources.ts';
import type { KubeObject } from '../../api/types.gen.ts';
import type { Informer, Informers } from '../contract.ts';
import { MILLISECOND, SECOND, type Chain, type ChainChange, type Env, type Tables } from '../../sim/env.ts';
import { watchSandboxes, withSandboxes } from './local-pods.ts';

type Chains = Readonly<Record<string, Chain>>;

/** The agent of kindnetd decides about each packet with its present knowledge, so a single change must have an effect at once. */
const LEAST_DELAY = 5 * MILLISECOND;
/** After this many writes, the agent collects changes for a whole period. */
const BURST = 5;
const SYNC_PERIOD = SECOND;
const POLICY_CHAINS = /^KUBE-(NETWORK-POLICIES|POD-FW-|NWPLCY-)/;

export const policyChainsIn = ({ mangle = {} }: Tables): Chains =>
  Object.fromEntries(Object.entries(mangle).filter(([name]) => POLICY_CHAINS.test(name)));

/**
 * Enforces NetworkPolicies on the node. Models the agent of kube-network-policies in kindnetd, but with rules of iptables, so that people can
 * read them. It watches pods and namespaces only after the first policy, so clusters without policies do no work for them.
 * `inherited` has the chains that an earlier agent left, whose policies may be gone by now.
 */
export function enforcePolicies(env: Env, informers: Informers, nodeName: () => string, inherited: Chains = {}): void {
  const policies = informers.for(NetworkPolicies);
  let written = inherited;
  /** The earliest time at which the whole burst is available again. */
  let full = 0;
  let waits = false;
  let watches = false;
  let sandboxes: readonly NriPod[] = [];

  const sync = async (): Promise<void> => {
    const { ENTRY, policyChains } = await env.load(() => import('./policy-rules.ts'));
    const chains = policyChains({
      node: nodeName(),
      policies: policies.list(),
      pods: withSandboxes(informers.for(Pods).list(), sandboxes, nodeName()),
      namespaces: informers.for(Namespaces).list(),
    });
    if (JSON.stringify(chains) === JSON.stringify(written)) return;
    const jump = {
      comment: 'network policies',
      match: { state: ['NEW'] },
      target: { kind: 'jump', chain: ENTRY },
    } as const;
    const gone = Object.keys(written).filter((name) => chains[name] === undefined);
    const mangle: Record<string, ChainChange> = {
      ...chains,
      ...Object.fromEntries(gone.map((name) => [name, null])),
      FORWARD: chains[ENTRY] === undefined ? { without: [jump] } : { first: [jump] },
    };
    env.net.restore({ mangle });
    written = chains;
  };
  const request = (): void => {
    if (waits) return;
    waits = true;
    env.after(Math.max(LEAST_DELAY, full - (BURST - 1) * SYNC_PERIOD - env.uptime()), () => {
      waits = false;
      full = Math.max(full, env.uptime()) + SYNC_PERIOD;
      env.spawn(sync);
    });
  };
  const watch = (): void => {
    if (watches || (policies.list().length === 0 && Object.keys(written).length === 0)) return;
    watches = true;
    let missing = 2;
    /** Most changes do not concern the rules. */
    const follow = <T extends KubeObject>(informer: Informer<T>, factsOf: (object: T) => string): void =>
      informer.whenSynced(() => {
        informer.onChange((object, old) => {
          const [now, before] = [object, old].map((each) => (each === undefined ? '' : factsOf(each)));
          if (now !== before) request();
        });
        if (--missing > 0) return;
        request();
        // A new pod needs its rules before its first container starts, so this change never waits.
        watchSandboxes(env, (present) => {
          sandboxes = present;
          env.spawn(sync);
        });
      });
    follow(informers.for(Pods), ({ metadata: { labels }, status: { podIP, phase = '' } = {} }) =>
      podIP === undefined ? '' : JSON.stringify([podIP, labels, /^(Succeeded|Failed)$/.test(phase)]),
    );
    follow(informers.for(Namespaces), ({ metadata }) => JSON.stringify(metadata.labels ?? {}));
  };
  policies.onChange(() => {
    watch();
    if (watches) request();
  });
  policies.whenSynced(watch);
}
