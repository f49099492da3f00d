import type { ReactNode } from 'react';

/** A variant's range over all tried seeds. */
export function SeedRange(_: { readonly index: number }): ReactNode {
  return null;
}

export function SeedsButton(): ReactNode {
  return <button type="button">Try five more seeds</button>;
}
