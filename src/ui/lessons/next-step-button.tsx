import type { ReactNode } from 'react';
import { CommandButton } from '../commands/command-button.tsx';
import { opens, type Command } from '../commands/registry.ts';
import { TAKE_TOUR, tourFrom } from '../examples/tour-command.ts';
import { TOUR_ID, useBookmark, type Bookmark } from '../saved-work/bookmark.ts';
import { useProgress } from '../saved-work/progress.ts';
import { entryNamed } from './catalogue.ts';
import { nextStep } from './next-step.ts';

/** Takes a returning student to where they stopped. */
export function NextStepButton({ className }: { readonly className?: string | undefined }): ReactNode {
  const bookmark = useBookmark();
  const next = useProgress(({ lessons }) => nextStep(lessons, bookmark));
  return <CommandButton className={className} command={commandFor(next, bookmark)} />;
}

function commandFor(next: string | undefined, { name, tourStop }: Bookmark): Command {
  if (next === TOUR_ID) return tourStop === undefined ? TAKE_TOUR : { ...tourFrom(tourStop), name: 'Resume the tour' };
  const entry = entryNamed(next ?? '');
  if (entry === undefined) return opens('All lessons', 'lessons');
  const resumes = entry.name === name;
  return {
    name: `${resumes ? 'Resume' : 'Next'}: ${entry.title}`,
    act: ({ page }) =>
      void import('./open-lesson.ts').then(({ openBookmark, openLesson }) =>
        resumes ? openBookmark(page) : openLesson(page, { name: entry.name }),
      ),
  };
}
