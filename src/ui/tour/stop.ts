import type { Inside } from '../../observe/model/cutaways.ts';
import type { Highlight } from '../../observe/model/follow-step.ts';
import type { Micros } from '../../sim/env.ts';
import type { Records } from '../inside/parts/story.ts';
import type { Guess, Question } from '../lessons/question.ts';
import type { TourDrawing } from '../stores/view-store.ts';

/** A box on the tour's small map. Components go by their program names. */
export type Place =
  | 'etcd'
  | 'kube-apiserver'
  | 'kube-controller-manager'
  | 'kube-scheduler'
  | 'cloud-controller-manager'
  | 'kubelet'
  | 'kube-proxy'
  | 'kubectl'
  | 'pods'
  | 'visitors';

export interface Answer {
  readonly question: Question;
  readonly fact: Guess;
}

/** What one press of a key shows: a step of a cutaway, one of the tour's drawings, or the map with a highlight. */
export interface Slide {
  readonly text: string;
  readonly inside?: Inside;
  readonly drawing?: TourDrawing;
  readonly lit?: Highlight;
  /** Default: those of its stop. */
  readonly places?: readonly Place[];
  readonly question?: Question;
  /** The slide shows the run's answer to an earlier question. */
  readonly answer?: Answer | undefined;
  /** The moment to show. Default: when the tour reached the slide. */
  readonly at?: Micros | undefined;
}

/** The slides that the tour can show without running the cluster in between. */
export interface Scene {
  /** A line for the terminal, which runs when the tour first comes here. */
  readonly command?: (facts: Records) => string;
  /** Empty until the trace shows what the slides claim. The cluster runs until then. */
  readonly slides: (facts: Records) => readonly Slide[];
}

export interface Stop {
  readonly title: string;
  readonly places: readonly Place[];
  readonly scenes: readonly Scene[];
}
