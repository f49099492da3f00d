import { expect, it } from 'vitest';
import type { Pod } from '../../api/types.gen.ts';
import { MEMORY_SIZE } from '../../sim/hardware.ts';
import { oomScoreAdj } from './qos.ts';

const share = (fraction: number) => ({ requests: { memory: String(MEMORY_SIZE * fraction) } });

it.each([
  [undefined, [750, 999]],
  [{}, [1000, 1000]],
  [share(0.25), [750, 999]],
  [share(0.75), [500, 750]],
])('counts the Pod-level resources %j in OOM scores', (resources, scores) => {
  const containers = [{ name: 'a', resources: share(0.25) }, { name: 'b' }];
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p' },
    spec: { ...(resources && { resources }), containers },
  };
  expect(containers.map((container) => oomScoreAdj(pod, container))).toEqual(scores);
});
