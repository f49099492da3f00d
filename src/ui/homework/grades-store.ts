import { create } from 'zustand';
import type { FillOptions } from '../../course/homework/lms/fill.ts';
import type { Report } from '../../course/homework/report.ts';

export interface GradebookFile extends FillOptions {
  readonly path: string;
  readonly bytes: Uint8Array;
}

export interface GradesState {
  /** By path. A course can have one for each section. */
  readonly gradebooks?: ReadonlyMap<string, GradebookFile>;
  /** Undefined: the teacher has given no file. */
  readonly report?: Report | undefined;
  readonly acceptsProvisional?: boolean;
  readonly isBusy: boolean;
  /** The browser has refused to store something, so a reload may lose it. */
  readonly isUnsaved?: boolean;
  /** The page's count of opened runs when it opened a student's run. */
  readonly opened?: number | undefined;
  /** The name and the lesson of that run. */
  readonly student?: string;
}

/** The grades outlast their dialog and the page's runs. stored-grading.ts keeps them across reloads. */
export const useGrades = create<GradesState>()(() => ({ isBusy: false }));
