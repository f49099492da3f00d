import { compareQuantities, formatQuantity } from '../../../api/quantity.ts';
import type { Shortage } from './thresholds.ts';
import { containerUsages, type Candidate } from './usage.ts';

/** Models evictionMessage. It ends with a space, as upstream's does. */
export function evictionMessage({ resource, threshold, available }: Shortage, candidate: Candidate): string {
  const amount = (value: number): string => (resource === 'pids' ? String(value) : binary(value));
  let message = `The node was low on resource: ${resource}. Threshold quantity: ${amount(threshold)}, available: ${amount(available)}. `;
  if (resource === 'pids') return message;
  const { containers, initContainers = [], resources } = candidate.pod.spec;
  const podRequest = resources?.requests?.[resource];
  if (podRequest !== undefined)
    message += `Pod ${candidate.pod.metadata.name} was using ${binary(candidate.stats.memory)}, request is ${podRequest}, has larger consumption of ${resource}. `;
  for (const { name, used } of containerUsages(candidate, resource)) {
    const container = [...containers, ...initContainers].find((each) => each.name === name);
    const request = container?.resources?.requests?.[resource] ?? '0';
    if (container !== undefined && compareQuantities(String(used), request) > 0)
      message += `Container ${name} was using ${binary(used)}, request is ${request}, has larger consumption of ${resource}. `;
  }
  return message;
}

function binary(bytes: number): string {
  return formatQuantity({ nanos: BigInt(bytes) * 1_000_000_000n, format: 'binary' });
}
