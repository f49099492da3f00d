import type { Command } from '../commands/registry.ts';

export const BUILD: Command = {
  name: 'Build a cluster',
  act: ({ page }) => void import('../lessons/open-lesson.ts').then(({ openBuilder }) => openBuilder(page)),
};
