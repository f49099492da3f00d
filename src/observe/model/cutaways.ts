/** The components that can be opened up, by their names in links and lessons. */
export const CUTAWAY_NAMES = ['apiserver', 'etcd', 'controllers', 'scheduler', 'node', 'runtime', 'network'] as const;
export type CutawayName = (typeof CUTAWAY_NAMES)[number];

/** What an open cutaway shows. */
export interface Inside {
  readonly view: CutawayName;
  /** An id that the view defines, such as a Pod's uid. Without one, the view follows its latest subject. */
  readonly subject?: string | undefined;
  /** Counted from 0. Without one, the view shows the subject's last step. */
  readonly step?: number | undefined;
  /** The tour steps and narrates, so the view shows only its drawing. */
  readonly isSlide?: true;
}

/** Reads the URL parameter `inside`. Throws if it names no view. */
export function insideOfAddress(parameters: URLSearchParams): Inside | undefined {
  const name = parameters.get('inside');
  if (name === null) return undefined;
  const view = CUTAWAY_NAMES.find((known) => known === name);
  if (view === undefined) throw new Error(`inside must be one of ${CUTAWAY_NAMES.join(', ')}: got ${name}`);
  return { view };
}

/** The subject that stands for an API request or a controller's pass. */
export const recordSubject = ({ at, seq }: { readonly at: number; readonly seq: number }): string => `${at} ${seq}`;
export const writeSubject = ({ term, index }: { readonly term: number; readonly index: number }): string =>
  `write ${term} ${index}`;
