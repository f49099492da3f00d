// The words with which lessons, examples and addresses choose charts: `[SUBJECT] [CHART …]`.
export const CONTROL_PLANE = 'control-plane';
export const VISITORS = 'visitors';

export const CHART_NAMES = {
  application: ['visits', 'time', 'cpu', 'pods', 'memory', 'restarts'],
  machine: ['cpu', 'memory'],
  [CONTROL_PLANE]: ['requests', 'time', 'commits', 'dns'],
  [VISITORS]: ['visits', 'time'],
} as const;

export type SubjectKind = keyof typeof CHART_NAMES;

export interface ChartChoice {
  /** `KIND/NAMESPACE/NAME`, a machine, `control-plane` or `visitors`. Undefined: the page chooses. */
  readonly subject: string | undefined;
  /** Empty: all charts of the subject. */
  readonly names: readonly string[];
}

const ALL_NAMES: readonly string[] = [...new Set(Object.values(CHART_NAMES).flat())];

export function kindOf(subject: string): SubjectKind {
  if (subject === CONTROL_PLANE || subject === VISITORS) return subject;
  return subject.includes('/') ? 'application' : 'machine';
}

export function choiceOf(text: string): ChartChoice {
  const words = [...new Set(text.toLowerCase().match(/[^\s,]+/g))];
  const [first = 'on', ...names] = words;
  if (ALL_NAMES.includes(first)) return { subject: undefined, names: words };
  if (first === 'on') return { subject: undefined, names };
  return { subject: first.split('/').length === 2 ? first.replace('/', '/default/') : first, names };
}

/** Returns the text, or throws an error that names its mistake. */
export function checkedChoice(text: string): string {
  const { subject, names } = choiceOf(text);
  const known: readonly string[] = !subject || subject.startsWith('{{') ? ALL_NAMES : CHART_NAMES[kindOf(subject)];
  const wrong = names.find((name) => !known.includes(name));
  if (wrong !== undefined) throw new Error(`a metric must be one of ${known.join(', ')}: got ${wrong}`);
  return text;
}
