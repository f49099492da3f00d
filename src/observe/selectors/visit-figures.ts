import type { Micros } from '../../sim/env.ts';

/** `403 or 404` */
export function statusesText(visits: readonly { readonly status?: number }[]): string {
  return [...new Set(visits.flatMap(({ status }) => status ?? []))].sort((a, b) => a - b).join(' or ');
}

/** The time within which this share of the visits has ended. */
export function percentile(visits: readonly { readonly took: Micros }[], share: number): Micros {
  return Float64Array.from(visits, ({ took }) => took).sort()[Math.floor(visits.length * share)] ?? 0;
}

/** Visits a second. */
export function totalRateOf(visitors: readonly { readonly every: number }[]): number {
  return Number(visitors.reduce((sum, { every }) => sum + 1_000 / every, 0).toPrecision(3));
}
