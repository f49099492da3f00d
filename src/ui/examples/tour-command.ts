import { LATEST_VERSION } from '../../api/releases.ts';
import type { Command } from '../commands/registry.ts';

export const tourFrom = (stop: number): Command => ({
  name: 'Tour: the architecture in ten minutes',
  act({ page, run }) {
    history.replaceState(null, '', '#tour=architecture');
    void import('../tour/tour.ts').then(({ openTour }) =>
      openTour(page, { ...run.options, topology: { version: LATEST_VERSION } }, stop),
    );
  },
});

export const TOUR = tourFrom(0);
export const TAKE_TOUR: Command = { ...TOUR, label: 'Take the tour' };
