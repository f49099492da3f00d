import type { Micros } from '../../../sim/env.ts';
import type { Observed } from '../../../observe/model/writes.ts';
import type { Journal } from '../../stores/journal.ts';

/** What a view is built from. The journal reaches to the present, so read it only up to `world.now`. */
export type Records = Observed & { readonly journal: Journal; readonly epoch: Micros };

/** Something that a cutaway can follow, such as a Pod or an election. */
export interface Subject {
  readonly id: string;
  readonly label: string;
}

export interface Step {
  /** When it happened. A step without a time describes the moment that the page shows. */
  readonly at?: Micros;
  readonly title: string;
  readonly text: string;
  readonly failed?: boolean;
}

/** A view's model. `steps` tell what happened to `subject`; without one, a single step says why there is nothing to show. */
export interface Story<S extends Step> {
  readonly subjects: readonly Subject[];
  readonly subject: Subject | undefined;
  readonly steps: readonly S[];
}

/** The length of a view's list of subjects. */
export const MAX_SUBJECTS = 40;
