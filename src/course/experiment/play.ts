// What a user has done in an experiment. Links, Undo, live classes and other seeds all repeat it from this data.
import type { Micros } from '../../sim/env.ts';
import type { InputAction, Recording } from '../../sim/session.ts';
import type { Mistake } from '../lesson.ts';
import type { DifferenceLine, Experiment, Score } from './experiment.ts';
import type { Results } from './score.ts';

export type Source = FileSource | RunsSource;

export interface FileSource {
  readonly kind: 'file';
  readonly text: string;
  /** Set for a bundled experiment. */
  readonly name?: string | undefined;
}

/** Runs with one seed and one topology that have already happened: a What if, or two branches. */
export interface RunsSource {
  readonly kind: 'runs';
  readonly question: string;
  readonly view: Experiment['view'];
  readonly score: Score;
  readonly from: Micros;
  readonly sides: readonly Side[];
}

export interface Side {
  readonly name: string;
  readonly lines: readonly DifferenceLine[];
  readonly recording: Recording;
}

/** Pod names differ between variants, so each cluster looks for the Pod that has this place. */
export interface PodPlace {
  readonly name: string;
  readonly namespace: string;
  /** Empty for a Pod without a controller. */
  readonly workload: string;
  readonly node: string;
}

export type Deed =
  | { readonly kind: 'action'; readonly index: number }
  /** `pod`: the Pod that a dragged fault names. */
  | { readonly kind: 'input'; readonly input: InputAction; readonly pod?: PodPlace | undefined };

/** `after` counts from the end of the setup, which depends on the seed. */
export type Move = Deed & { readonly after: Micros };

export interface Play {
  readonly source: Source;
  /** Recordings bring their own seed and epoch. */
  readonly seed: number;
  readonly epoch: Micros;
  readonly moves: readonly Move[];
  /** How long the clusters have run since the end of the setup. */
  readonly duration: Micros;
}

/** The end of a play without a page. Its lists have an item for each variant. */
export interface Outcome {
  readonly results: Results;
  /** From the end of the setup. */
  readonly duration: Micros;
  readonly until: Micros;
  readonly hashes: readonly string[];
  /** Why the setup or a move failed, with the line of the experiment's file. */
  readonly errors: readonly (readonly Mistake[])[];
  /** The actions, faults and typed commands that failed. */
  readonly mishaps: readonly (readonly string[])[];
}
