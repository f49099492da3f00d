import { createKeptForm } from '../widgets/kept-form.ts';

interface LabPreview {
  /** The start's text without its files, which come last and can be large. */
  readonly head: string;
  readonly linesBeforeSetup: number;
}

/** The start that the lab sheet's form previewed last. */
export const useLabPreview = createKeptForm<LabPreview>('lab-preview');

export function isLabPreview(lessonText: string): boolean {
  const { head } = useLabPreview.getState();
  return head !== undefined && lessonText.startsWith(head);
}

/** Names a line as its author sees it. The author of a lab start never sees the lesson that the form writes. */
export function lineName(lessonText: string, line: number): string {
  const lineInBox = line - (useLabPreview.getState().linesBeforeSetup ?? line);
  return isLabPreview(lessonText) && lineInBox > 0
    ? `Line ${lineInBox} of the setup commands`
    : `Line ${line} of the lesson`;
}
