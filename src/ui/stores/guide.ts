import { create } from 'zustand';

/** The state of a lesson, as far as the rest of the page needs it. It outlasts a change of the run. */
export interface Guide {
  readonly isOpen: boolean;
  /** The lesson offers the builder's tray of parts, which waits for the set-up. */
  readonly tray?: 'waiting' | 'ready' | undefined;
  /** The learner has made the selection, or has asked for its inspector. */
  readonly inspects: boolean;
  /** The lesson went on after the learner last saw it. A phone marks its tab. */
  readonly hasNews?: boolean;
  /** The lesson has paused the run, and lets it run for each command. */
  readonly isHolding?: boolean;
  /** The learner has asked for the diagnosis of an exercise, or of the builder's current symptom. */
  readonly hasAsked?: boolean;
  /**
   * `future`: questions will come, so the page predicts nothing. `prediction`: a question is open, so it explains nothing either.
   * `exercise`: it also hides the faults, which the learner must find.
   * `symptoms`: the builder says what doesn't work, but not which part is missing.
   */
  readonly veil?: 'future' | 'prediction' | 'exercise' | 'symptoms' | undefined;
  /** The shown run has an unsolved mystery, which hides as much as an exercise does. */
  readonly hasMystery?: boolean;
  /** In the builder's rounds, the terminal is the only view of the cluster. */
  readonly hidesCluster?: boolean;
}

export const useGuide = create<Guide>()(() => ({ isOpen: false, inspects: false }));

const effectiveVeil = ({ veil, hasMystery }: Guide): Guide['veil'] => (hasMystery ? 'exercise' : veil);

export const useVeil = (): Guide['veil'] => useGuide(effectiveVeil);

export const currentVeil = (): Guide['veil'] => effectiveVeil(useGuide.getState());

export const useHidesCluster = (): boolean => useGuide((guide) => guide.hidesCluster === true);

export const askForDiagnosis = (): void => useGuide.setState({ veil: undefined, hasAsked: true });

/** The builder's next symptom is a new question. */
export const hideDiagnosis = (): void => useGuide.setState({ hasAsked: false });
