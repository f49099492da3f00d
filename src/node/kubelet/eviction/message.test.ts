import { expect, it } from 'vitest';
import { evictionMessage } from './message.ts';
import type { Shortage } from './thresholds.ts';
import type { Candidate } from './usage.ts';

it("names a Pod's own memory request", () => {
  const pod = { metadata: { name: 'web' }, spec: { resources: { requests: { memory: '1Ki' } }, containers: [] } };
  const candidate = { pod, stats: { memory: 2048, containers: [] } } as unknown as Candidate;
  expect(evictionMessage({ resource: 'memory', threshold: 1024, available: 0 } as Shortage, candidate)).toContain(
    'Pod web was using 2Ki, request is 1Ki, has larger consumption of memory. ',
  );
});
