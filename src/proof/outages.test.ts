import { describe, expect, it } from 'vitest';
import { CREATE, EXPOSE, Outage, SERVICE, told } from './outages.testing.ts';
import type { Progress } from './proof.ts';

const SCALE = 'kubectl scale deployment web --replicas=0';

describe('the proof of an outage among harmless actions', () => {
  it('blames a typed command, and tells it from the set-up', async () => {
    const outage = await new Outage().play(CREATE, EXPOSE, 8, SCALE, 2);
    const effect = (at: number) => ({ kind: 'symptom', key: SERVICE, at }) as const;
    const proof = await outage.prove(effect);
    expect(told(proof)).toEqual({
      effect: 'Service web has no endpoints',
      causes: [SCALE],
      scene: [CREATE, EXPOSE],
      ways: [],
      doubts: [],
    });
    expect(proof.actions).toHaveLength(6);
    // One run for each suspect, and one without all other actions.
    expect(proof.trials).toHaveLength(4);

    const seen: Progress[] = [];
    const single = await outage.prove(effect, {
      only: { at: proof.at, command: 'kubectl get nodes' },
      onProgress: (one) => seen.push(one),
    });
    expect(single).toMatchObject({ tried: 4, needed: [], trials: [{ outcome: 'present' }], doubts: [] });
    expect(seen.at(-1)).toMatchObject({ run: 2, without: ['kubectl get nodes'] });
    expect(seen.at(-1)?.now).toBeLessThan(seen.at(-1)?.until ?? 0);

    const absent = await outage.prove((at) => ({ kind: 'symptom', key: '/registry/services/specs/default/none', at }));
    expect(absent).toMatchObject({ reference: undefined, needed: [], doubts: ['not-shown'] });
  });
});
