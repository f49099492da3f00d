import { create } from 'zustand';
import type { MinorVersion } from '../../api/releases.ts';
import type {
  DrillCell,
  DrillInput,
  DrillProgress,
  DrillResult,
  FixResult,
  SourceLocation,
} from '../../drill/result.ts';

export type CellName = Pick<DrillCell, 'workload' | 'failure'>;

/** One drill of one input. */
export interface DrillAttempt extends Partial<DrillProgress> {
  readonly input: DrillInput;
  readonly status: 'running' | 'done' | 'stopped';
  /** The error that has stopped it. Undefined: the user has. */
  readonly error?: string;
  /** What Fix all found. */
  readonly fix?: FixResult | undefined;
  /** `input` and `result` already include that patch. */
  readonly isFixApplied?: boolean | undefined;
}

/** A lesson that drills its cluster. The learner makes each change there. */
export interface DrillHost {
  onResult(result: DrillResult, input: DrillInput): void;
  edit(): void;
}

/** The user's manifests and their results. */
export interface DrillWork {
  /** Names the manifests in the browser's storage. */
  readonly id: string;
  readonly input: DrillInput;
  readonly isFromLaptop?: boolean | undefined;
  /** The learner has to find the fixes. Unlike `host`, this survives a reload. */
  readonly isFromLesson?: boolean;
  readonly attempt?: DrillAttempt | undefined;
  /** The last drill with verdicts before the manifests changed. */
  readonly before?: DrillAttempt | undefined;
}

export interface WatchedRun {
  readonly title: string;
  readonly text: string;
  readonly leave: () => void;
}

export interface DrillState {
  readonly isOpen: boolean;
  /** The screen of Try every node and zone is open, in place of the drill's own. */
  readonly showsTrials?: boolean;
  readonly screen: 'choose' | 'edit' | 'result';
  /** The version of the page's cluster, which may start after the drill opens. */
  readonly clusterVersion?: () => MinorVersion | undefined;
  readonly work?: DrillWork | undefined;
  readonly host?: DrillHost | undefined;
  /** The page shows a run of the drill in place of the user's. */
  readonly watched?: WatchedRun | undefined;
  readonly selected?: CellName | undefined;
  /** The selected cell gets the focus back after Watch. */
  readonly hasWatched?: boolean;
  /** Where the editor opens. */
  readonly editAt?: SourceLocation | undefined;
  /** The progress of Fix all, while it is running. */
  readonly fixing?: Partial<Omit<DrillProgress, 'result'> & { readonly step: string }> | undefined;
  readonly problem?: string | undefined;
  /** The browser has refused to store the manifests. */
  readonly isUnsaved?: boolean;
}

/** The drill outlasts its screen and the page's runs. */
export const useDrill = create<DrillState>()(() => ({ isOpen: false, screen: 'choose' }));
