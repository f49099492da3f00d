import type { Command } from '../commands/registry.ts';

/** The lesson that follows the tour. */
export const FIRST_LESSON = 'first-pod';

export const AFTER_TOUR: Command = {
  name: 'Next: Your first Pod',
  act: ({ page }) =>
    void import('../lessons/open-lesson.ts').then(({ openLesson }) => openLesson(page, { name: FIRST_LESSON })),
};
