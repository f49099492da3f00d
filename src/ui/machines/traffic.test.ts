import { expect, it } from 'vitest';
import { trafficOf } from './traffic.ts';

it('connects a calling Pod to the lane, but only points at Pods that receive requests', () => {
  const flow = { from: 'worker-1', to: 'worker-1', share: 1, isFailing: false };
  const { nodes } = trafficOf([
    { ...flow, caller: 'client', pod: 'api' },
    { ...flow, caller: 'api', pod: 'db' },
  ]);
  expect(nodes['worker-1']?.served).toMatchObject({ pods: ['api', 'client', 'db'], receivers: ['api', 'db'] });
});
