// Queries about the laptop's browser.
import { from, type Facts } from './facts.ts';
import type { KnownLoad } from './browser-facts.ts';
import type { NamedQuery } from './query.ts';
import type { Value } from './value.ts';

const hasSucceeded = ({ status }: KnownLoad): boolean => status > 0 && status < 400;

const loadsSince = ({ browser }: Facts, since: number): KnownLoad[] => from(browser.loads, since);

function ofLast(read: (load: KnownLoad) => Value, fallback: Value = ''): NamedQuery['ask'] {
  return (facts, _, since) => {
    const last = facts.browser.loads.at(-1);
    return last === undefined || last.at < since ? fallback : read(last);
  };
}

function revisionOf({ pod }: KnownLoad): string[] {
  if (pod === undefined || pod.isProxy) return [];
  return [pod.revision === undefined ? pod.owner : `${pod.owner}/${pod.revision}`];
}

export const BROWSER_QUERIES: readonly NamedQuery[] = [
  { usage: 'browser-error', ask: ofLast(({ failure = '' }) => failure) },
  {
    usage: 'browser-failures',
    ask: (facts, _, since) => loadsSince(facts, since).filter((load) => !hasSucceeded(load)).length,
  },
  {
    usage: 'browser-loads [TEXT]',
    ask: (facts, [text = ''], since) =>
      loadsSince(facts, since).filter((load) => hasSucceeded(load) && load.text.includes(text)).length,
  },
  { usage: 'browser-pod', ask: ofLast(({ pod }) => pod?.name ?? '') },
  { usage: 'browser-pods', ask: (facts, _, since) => loadsSince(facts, since).flatMap(({ pod }) => pod?.name ?? []) },
  { usage: 'browser-repeating', ask: ({ browser }) => browser.isRepeating },
  { usage: 'browser-revisions', ask: (facts, _, since) => loadsSince(facts, since).flatMap(revisionOf) },
  { usage: 'browser-status', ask: ofLast(({ status }) => status, 0) },
  { usage: 'browser-text', ask: ofLast(({ text }) => text) },
  { usage: 'browser-title', ask: ofLast(({ title }) => title) },
  { usage: 'browser-url', ask: ofLast(({ url }) => url) },
];
