/** A class's server names the page's role in it. */
export const classRole = (): string | undefined =>
  document.querySelector('meta[name="kubarium-class"]')?.getAttribute('content') || undefined;
