// The Referer and Origin headers. Models the Referrer Policy and Fetch standards.
import { formatUrl } from '../../../lib/url.ts';
import { isTrustworthy, originOf, type Address } from './address.ts';

type Extent = 'url' | 'origin' | 'none';

/** How much each policy tells the same origin, another origin, and a plain HTTP site that an HTTPS page leads to. */
const POLICIES = {
  'no-referrer': ['none', 'none', 'none'],
  'no-referrer-when-downgrade': ['url', 'url', 'none'],
  origin: ['origin', 'origin', 'origin'],
  'origin-when-cross-origin': ['url', 'origin', 'origin'],
  'same-origin': ['url', 'none', 'none'],
  'strict-origin': ['origin', 'origin', 'none'],
  'strict-origin-when-cross-origin': ['url', 'origin', 'none'],
  'unsafe-url': ['url', 'url', 'url'],
} as const satisfies Record<string, readonly [Extent, Extent, Extent]>;

type Policy = keyof typeof POLICIES;

/** The page or style sheet that a request comes from. */
export interface Referrer {
  readonly address: Address;
  readonly policy: Policy;
  /** The request has been redirected from one foreign origin to another, so its Origin is `null`. */
  readonly isTainted?: boolean;
}

/** `declared`: the Referrer-Policy header, followed by the page's `<meta name="referrer">`. The last known policy counts. */
export function referrerOf(address: Address, ...declared: readonly (string | undefined)[]): Referrer {
  const names = declared
    .join()
    .toLowerCase()
    .split(/[\s,]+/);
  const policy = names.findLast((name): name is Policy => Object.hasOwn(POLICIES, name));
  return { address, policy: policy ?? 'strict-origin-when-cross-origin' };
}

export function afterRedirect(referrer: Referrer, from: Address, to: Address): Referrer {
  const taints = originOf(from) !== originOf(to) && originOf(from) !== originOf(referrer.address);
  return taints ? { ...referrer, isTainted: true } : referrer;
}

export function referrerHeaders(referrer: Referrer, target: Address, isPost: boolean): Record<string, string> {
  const origin = originOf(referrer.address);
  const extent = extentFor(referrer, target);
  return {
    ...(isPost && { origin: extent === 'none' || referrer.isTainted ? 'null' : origin }),
    ...(extent !== 'none' && { referer: extent === 'url' ? formatUrl(referrer.address) : `${origin}/` }),
  };
}

function extentFor({ address, policy }: Referrer, target: Address): Extent {
  const [sameOrigin, crossOrigin, downgrade] = POLICIES[policy];
  if (originOf(address) === originOf(target)) return sameOrigin;
  return address.secure && !isTrustworthy(target) ? downgrade : crossOrigin;
}
