// The words for what a fault on Pods did to a request or a probe. The first text of each list is the answer.
import type { Pod } from '../api/types.gen.ts';
import type { Impact, ProbeImpact } from '../observe/diagnosis/fault-impact.ts';
import { applicationOf } from '../observe/notices/pods.ts';
import { span } from '../observe/selectors/time-text.ts';
import type { Micros } from '../sim/env.ts';

/** A client's clock starts a moment before its first packet, so a timeout of 1 s measures 998 ms. */
const rounded = (time: Micros): string => span(Number(time.toPrecision(2))).replace('.0 ', ' ');
const nameOf = (pod: Partial<Pod> | undefined): string | undefined => pod && applicationOf(pod);

function hopText({ client, server, effect }: Impact): string {
  const [from, to] = [nameOf(client), nameOf(server)];
  if (from !== undefined && to !== undefined)
    return effect === 'http-error' ? `from ${from} to ${to}` : `between ${from} and ${to}`;
  return to === undefined ? `from ${from ?? 'the client'}` : `to ${to}`;
}

/** A fault on a whole workload hits a different Pod with each request. */
function victimOf({ fault: { scope }, server }: Impact): string {
  const isOnePod = scope === undefined || scope.target.kind === 'Pod';
  return isOnePod ? `Pod ${server?.metadata?.name ?? ''}` : (nameOf(server) ?? '');
}

/** What the fault did, without its consequence. */
function effectText(impact: Impact): string {
  const { effect, hit, lookup = 'a name' } = impact;
  const pod = victimOf(impact);
  switch (effect) {
    case 'delay':
      return `Packets ${hopText(impact)} are delayed by ${rounded(hit?.delay ?? 0)}.`;
    case 'drop':
      return `Packets ${hopText(impact)} are being dropped.`;
    case 'http-error':
      return `A fault answers requests ${hopText(impact)} with ${hit?.status ?? 'an error'}.`;
    case 'dns-error':
      return `${nameOf(impact.client) ?? 'The client'} can't resolve ${lookup}, because its DNS lookups are failing.`;
    case 'pause':
      return `${pod} is paused, so it accepts connections but never responds.`;
    case 'slow':
      return `${pod} is slow to respond, because its CPU is slowed down.`;
  }
}

export function impactTexts(impact: Impact): string[] {
  const { effect, waited, client, server, lookup, fault } = impact;
  const texts = [effectText(impact), `The fault: ${fault.text}.`];
  if (effect === 'http-error') return [...texts, `${nameOf(server) ?? 'The app'} never sees those requests.`];
  if (waited === undefined || client === undefined || effect === 'dns-error') return texts;
  const peer = lookup === undefined ? (nameOf(server) ?? 'its call') : `its DNS lookup of ${lookup}`;
  const gaveUp = `${applicationOf(client)} gives up on ${peer} after ${rounded(waited)}`;
  if (effect === 'pause' || effect === 'slow')
    return [
      `${gaveUp}, because ${victimOf(impact)} is ${effect === 'pause' ? 'paused' : 'slowed down'}.`,
      ...texts.slice(1),
    ];
  return [`${gaveUp}.`, ...texts];
}

export function probeImpactText(impact: ProbeImpact): string {
  const { probe, isDependency, server, lookup } = impact;
  const dependency = lookup === undefined ? (nameOf(server) ?? 'another service') : 'DNS';
  return `The ${probe} probe ${isDependency ? `depends on ${dependency}` : 'is failing'}. ${effectText(impact)}`;
}
