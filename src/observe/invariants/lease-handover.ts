import type { Lease } from '../../api/types.gen.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { changesUnder } from './commit.ts';
import type { Invariant } from './invariant.ts';

/** A candidate waits for a whole lease duration after the last renewal that it has seen. Models client-go/tools/leaderelection. */
export const leaseHandover: Invariant = {
  name: 'lease handover',
  says: 'A leader’s Lease gets a new holder only after it is released or expires.',
  subscribesTo: ['commit'],
  create() {
    const renewed = new Map<string, { readonly holder: string; readonly at: Micros; readonly duration: Micros }>();
    return (event, { commit, history }) => {
      if (commit === undefined || commit.revision <= history.inherited) return undefined;
      for (const { key, object } of changesUnder(commit, '/registry/leases/kube-system/kube-')) {
        if (object === undefined) continue;
        const { spec } = object as Lease;
        const before = renewed.get(key);
        const holder = spec.holderIdentity ?? '';
        const duration = (spec.leaseDurationSeconds ?? 0) * SECOND;
        renewed.set(key, { holder, at: event.at, duration });
        if (before === undefined || before.holder === '' || holder === '' || before.holder === holder) continue;
        const waited = event.at - before.at;
        if (waited < before.duration)
          return `${holder} took ${key} ${waited / SECOND} s after ${before.holder} had renewed it for ${before.duration / SECOND} s`;
      }
      return undefined;
    };
  },
};
