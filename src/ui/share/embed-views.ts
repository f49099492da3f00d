import type { Mode } from '../stores/view-store.ts';

/** The values of `view` in the address of embed.html, with their names in Share. */
export const EMBED_VIEWS = {
  map: 'Machines',
  apps: 'Apps',
  calls: 'Calls',
  why: 'Why?',
  lanes: 'Timeline',
  'space-time': 'Space-time diagram',
  charts: 'Metrics',
} as const;

export type EmbedView = keyof typeof EMBED_VIEWS;

export const isEmbedView = (name: string): name is EmbedView => Object.hasOwn(EMBED_VIEWS, name);

export const viewOfMode = (mode: Mode): EmbedView => (mode === 'machines' ? 'map' : mode);

/** Undefined: the view is no picture of the cluster. */
export function modeOfView(view: EmbedView | undefined): Mode | undefined {
  if (view === 'map') return 'machines';
  return view === 'apps' || view === 'calls' ? view : undefined;
}
