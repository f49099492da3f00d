// When nginx passes a request on to another endpoint: proxy_next_upstream and its two limits.
import type { Micros } from '../../../sim/env.ts';
import { isOn, numberOf, secondsOf, type Settings } from './settings.ts';

/** With `proxy-next-upstream-tries: "0"`, the real controller retries for as long as the client waits. That would stall the simulation. */
export const MAX_TRIES = 50;

export interface Attempt {
  readonly outcome: 'error' | 'timeout' | `http_${number}`;
  readonly method: string;
  /** The endpoint may have received the request. */
  readonly wasSent: boolean;
  /** Both count from the request's first attempt. */
  readonly tries: number;
  readonly elapsed: Micros;
}

/** The arguments of proxy_next_upstream. */
export function retryConditions(settings: Settings): readonly string[] {
  const conditions = new Set(settings['proxy-next-upstream']?.match(/\S+/g) ?? ['error', 'timeout']);
  if (isOn(settings, 'retry-non-idempotent')) conditions.add('non_idempotent');
  return [...conditions];
}

export function shouldRetry(settings: Settings, { outcome, method, wasSent, tries, elapsed }: Attempt): boolean {
  const conditions = retryConditions(settings);
  if (conditions.includes('off') || !conditions.includes(outcome)) return false;
  if (wasSent && /^(?:POST|LOCK|PATCH)$/.test(method) && !conditions.includes('non_idempotent')) return false;
  // For both limits, zero means none.
  const maxTries = (numberOf(settings, 'proxy-next-upstream-tries') ?? 3) || Infinity;
  const timeout = secondsOf(settings, 'proxy-next-upstream-timeout') || Infinity;
  return tries < Math.min(maxTries, MAX_TRIES) && elapsed < timeout;
}
