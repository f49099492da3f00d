/** The values of `view` in the address of embed.html, with their names in Share. */
export const EMBED_VIEWS = {
  map: 'Machines',
  apps: 'Apps',
  why: 'Why?',
  lanes: 'Timeline',
  'space-time': 'Space-time diagram',
  charts: 'Metrics',
} as const;

export type EmbedView = keyof typeof EMBED_VIEWS;

export const isEmbedView = (name: string): name is EmbedView => Object.hasOwn(EMBED_VIEWS, name);
