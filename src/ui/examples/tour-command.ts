import { LATEST_VERSION } from '../../api/releases.ts';
import type { Command } from '../commands/registry.ts';
import { TOUR_TITLE } from '../saved-work/bookmark.ts';

export const tourFrom = (stop: number): Command => ({
  name: TOUR_TITLE,
  act({ page, run }) {
    history.replaceState(null, '', '#tour=architecture');
    void import('../tour/tour.ts').then(({ openTour }) =>
      openTour(page, { ...run.options, topology: { version: LATEST_VERSION } }, stop),
    );
  },
});

export const TOUR = tourFrom(0);
export const TAKE_TOUR: Command = { ...TOUR, label: 'Take the tour' };
