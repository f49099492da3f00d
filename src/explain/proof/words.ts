import { causesOf, type Doubt, type Proof } from '../../proof/proof.ts';
import { MAX_TRIALS, MAX_WAYS, type Trial } from '../../proof/search.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Step } from '../why.ts';

/** A proof in words. The card and the report use the same ones. */
export interface Conclusion {
  readonly kind: 'proved' | 'not-the-cause' | 'not-sure';
  /** `worker-2 is NotReady (at 0:55).` */
  readonly effect: string;
  readonly says: string;
  readonly notes: readonly string[];
  /** Lists of actions. */
  readonly groups: readonly {
    readonly title: string;
    readonly actions: readonly number[];
    readonly isCause: boolean;
  }[];
}

const DOUBTS: Readonly<Record<Doubt, string>> = {
  'not-shown': 'The effect does not appear at this point in the original run, so there is nothing to compare.',
  small: 'The effect is so small that a change in timing could remove it, whatever caused it.',
  close: 'The result is close: part of the effect remains, or it appears slightly later.',
  race: 'The effect seems to depend on a read-only command, which suggests a race condition.',
  limit: `The search stopped early because it is limited to ${MAX_TRIALS} runs and ${MAX_WAYS} alternative causes.`,
};

export function verdictOf(proof: Proof): Conclusion {
  const { reference, doubts, tried } = proof;
  const reasons = doubts.map((doubt) => DOUBTS[doubt]);
  if (reference === undefined) return { kind: 'not-sure', effect: '', says: 'Not sure.', notes: reasons, groups: [] };
  const summary = tried === undefined ? ofAll(proof) : ofOne(proof, tried);
  const when = `${reference.unit === 'event' ? 'at' : 'since'} ${duration(reference.since)}`;
  const verdict = { ...summary, effect: `${capital(reference.symptom.says)} (${when}).` };
  if (doubts.length === 0) return verdict;
  return { ...verdict, kind: 'not-sure', says: `Not sure. ${summary.says}`, notes: [...reasons, ...summary.notes] };
}

type Summary = Omit<Conclusion, 'effect'>;

function ofOne(proof: Proof, tried: number): Summary {
  const [trial] = proof.trials;
  const isCause = trial?.outcome === 'absent';
  const groups = [{ title: 'Left out', actions: [tried], isCause }];
  if (isCause) return { kind: 'proved', says: `Without it, ${otherwiseOf(proof, trial)}.`, notes: [], groups };
  const says =
    trial?.outcome === 'present'
      ? 'It still happens, so this action alone is not the cause.'
      : 'This action was part of the setup. Without it, there would be nothing to break.';
  return { kind: 'not-the-cause', says, notes: [], groups };
}

function ofAll(proof: Proof): Summary {
  const { actions, needed, ways, scene } = proof;
  const causes = causesOf(proof);
  const all = `Of your ${counted(actions.length, 'action')}`;
  if (causes.length === 0) {
    const says =
      actions.length === 0
        ? 'It happened before your first action.'
        : `${all}, none was needed: it happens without them.`;
    return { kind: 'not-the-cause', says, notes: [], groups: [] };
  }
  const group = (title: string, members: readonly number[], isCause = true): Summary['groups'] =>
    members.length === 0 ? [] : [{ title, actions: members, isCause }];
  const wereNeeded = `${all}, ${these(causes.length)} ${causes.length === 1 ? 'was' : 'were'} needed.`;
  if (needed.length + ways.length === 0) {
    const notes = ['No other action broke it. Look for a mistake or a missing step in the setup.'];
    return { kind: 'proved', says: wereNeeded, notes, groups: group('Needed', causes) };
  }
  const setup = group('Part of the setup', scene, false);
  if (ways.length === 0)
    return { kind: 'proved', says: wereNeeded, notes: [], groups: [...group('Needed', needed), ...setup] };
  const isSingle = ways.every((way) => way.length === 1);
  const either = `${ways.length === 2 ? 'either' : 'each'} of these ${ways.length}`;
  const groups = isSingle
    ? group(needed.length === 0 ? 'Each was enough' : 'And one of these', ways.flat())
    : ways.flatMap((way, index) => group(index === 0 ? 'One way' : 'Another way', way));
  return {
    kind: 'proved',
    says:
      isSingle && needed.length === 0
        ? `${all}, ${either} was enough.`
        : `${all}, these ${causes.length} caused it, in ${counted(ways.length, 'way')}.`,
    notes: [],
    groups: [...group('Needed', needed), ...groups, ...setup],
  };
}

/** `worker-2 would be Ready at 5:55` */
function otherwiseOf({ reference, at }: Proof, { amount }: Trial): string {
  if (reference === undefined) return '';
  const { unit, symptom, from, to, since } = reference;
  if (unit !== 'visits') return `${symptom.otherwise} at ${duration(unit === 'event' ? since : at)}`;
  const when = `between ${duration(from)} and ${duration(to)}`;
  return amount === 0
    ? `${symptom.otherwise} ${when}`
    : `only ${counted(amount, 'request')} would ${symptom.kind === 'slow' ? 'be slow' : 'fail'} ${when}`;
}

function these(count: number): string {
  return count === 1 ? 'this one' : `these ${count}`;
}

/** Names keep their small letters. */
function capital(text: string): string {
  return text.replace(/^(?:a|one|the|requests) /, (word) => word.charAt(0).toUpperCase() + word.slice(1));
}

/** An action's text in one line. */
export function oneLine(text: string): string {
  return text.replace(/\s*[\r\n]+\s*/g, ' ⏎ ');
}

/** A step of the chain, without its time and its code. */
export function stepText({ by, says }: Step): string {
  return [by === 'missing' && 'Did not happen:', says.who, says.does].filter(Boolean).join(' ');
}
