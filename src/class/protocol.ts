// The messages of a live class. The teacher's page and the students' pages exchange them with the relay (class/relay), as JSON.
import { isObject } from '../lib/json.ts';
import type { Micros } from '../sim/env.ts';
import type { Input, Recording } from '../sim/session.ts';
import { isCount, MAX_NAME_LENGTH, parseReport, plainText } from './lab.ts';
import type { Lab, LabPrediction, LabReport, LabRoster, PartRequest, RunPart } from './lab.ts';
import { parsePrediction } from './predictions.ts';

/** `meta` names the element that tells a page its role. The teacher connects to `leadPath` at the page's own server. */
export const ClassNames = {
  meta: 'kubarium-class',
  protocol: 'kubarium-class',
  path: '/class',
  leadPath: '/lead',
} as const;
export type Role = 'teacher' | 'student';

/** A class of 100, and spare seats for second devices. */
export const MAX_STUDENTS = 120;
export const MAX_STUDENT_BYTES = 4 * 1024;
export const MAX_QUESTION_LENGTH = 2_000;
export const MAX_OPTIONS = 200;
export const MAX_MANIFESTS = 3;
export const MAX_MANIFEST_LENGTH = 8_000;
/** The relay sends something at least this often, in milliseconds. A longer silence means a dead connection. */
export const HEARTBEAT = 5_000;

/** `path` is empty for a snippet from the lesson's text. */
export interface Manifest {
  readonly path: string;
  readonly text: string;
}

/** The fields are those of a lesson's prediction. */
export interface ClassQuestion {
  /** Differs for each question of each lesson. */
  readonly id: string;
  readonly kind: 'when' | 'which' | 'number' | 'choice';
  /** Markdown that may come from anywhere. */
  readonly text: string;
  readonly options: readonly { readonly id: string; readonly label: string }[];
  /** The answer can have several options. */
  readonly many: boolean;
  /** The order of the options counts. */
  readonly ordered: boolean;
  readonly manifests?: readonly Manifest[];
}

/** `when`: seconds. `number`: the number. `which` and `choice`: the ids of options. */
export type Vote = number | readonly string[];

/** The open question. `counts` and `fact` are absent until the teacher reveals them. */
export interface Poll {
  readonly number: number;
  readonly question: ClassQuestion;
  readonly counts?: readonly { readonly answer: Vote; readonly count: number }[] | undefined;
  readonly fact?: Vote | undefined;
}

/** The teacher's run has executed everything before `until`. JSON has no Infinity, so full speed is `max`. */
export interface Clock {
  readonly until: Micros;
  readonly hash: string;
  readonly speed: number | 'max';
  readonly running: boolean;
}

/** The run that the relay keeps. */
export interface HeldState {
  readonly recording: Recording;
  readonly clock: Clock;
}

/** The teacher's view. Only the pages interpret it. */
export type Look = Readonly<Record<string, unknown>>;

export interface Invitation {
  readonly address: string;
  readonly code: string;
  /** The content of the QR code. It needs no code. */
  readonly link: string;
}

export interface Roster {
  readonly here: number;
  readonly behind: number;
  readonly differs: number;
  /** Students in a branch of their own. */
  readonly trying: number;
  readonly answered: number;
  /** The names of students with a raised hand, oldest first. A student without a name has an empty one. */
  readonly hands: readonly string[];
}

export type FromTeacher =
  /** This page leads from now on. */
  | { readonly t: 'lead' }
  /** The page shows another run. */
  | { readonly t: 'run'; readonly recording: Recording }
  | { readonly t: 'step'; readonly inputs: readonly Input[]; readonly clock: Clock }
  /** The page shows an experiment in front of its run. `play` is its stored form, without moves. */
  | { readonly t: 'experiment'; readonly play: string }
  /** The experiment's new moves. The clock counts from the end of its setup. */
  | { readonly t: 'moves'; readonly moves: readonly unknown[]; readonly clock: Clock }
  | { readonly t: 'look'; readonly look: Look | undefined }
  /** Without a question, it closes the open one. */
  | { readonly t: 'ask'; readonly question: ClassQuestion | undefined }
  | { readonly t: 'reveal'; readonly fact: Vote | undefined }
  | { readonly t: 'lower-hands' }
  /** Without a lab, it ends the running one. */
  | { readonly t: 'lab'; readonly lab: Omit<Lab, 'id'> | undefined }
  /** A page doesn't have to lead to send this. The response is `student-run` or `problem`. */
  | { readonly t: 'fetch-run'; readonly seat: number };

export type ToTeacher =
  /** `isLed`: another page leads. */
  | { readonly t: 'class'; readonly invitation: Invitation; readonly isLed: boolean }
  /** The answer to `lead`, with the run that the class has. */
  | { readonly t: 'leading'; readonly held: HeldState | undefined }
  | { readonly t: 'replaced' }
  | { readonly t: 'state'; readonly roster: Roster; readonly poll: Poll | undefined }
  | { readonly t: 'lab'; readonly lab: LabRoster | undefined }
  | { readonly t: 'student-run'; readonly lab: Lab; readonly data: string }
  /** The relay has refused a message. */
  | { readonly t: 'problem'; readonly text: string };

/** Students can send nothing else. */
export type FromStudent =
  /** The student's copy of the run with this number has reached `at`. */
  | { readonly t: 'here'; readonly run: number; readonly at: Micros; readonly hash: string; readonly isTrying: boolean }
  | { readonly t: 'answer'; readonly poll: number; readonly answer: Vote }
  | { readonly t: 'hand'; readonly isUp: boolean; readonly name: string }
  | { readonly t: 'report'; readonly lab: string; readonly report: LabReport }
  | { readonly t: 'prediction'; readonly lab: string; readonly prediction: LabPrediction }
  | ({ readonly t: 'run-part' } & RunPart);

export type Refusal = 'wrong-code' | 'locked' | 'full' | 'replaced' | 'bad-message' | 'too-fast';

export interface StudentState {
  readonly hasTeacher: boolean;
  readonly poll: Poll | undefined;
  /** This student's own answer. */
  readonly answer: Vote | undefined;
  readonly isHandUp: boolean;
  /** The part of this student's lab run that the relay is waiting for. */
  readonly wantedPart?: PartRequest | undefined;
}

export type ToStudent =
  /** The ticket admits this student again. */
  | { readonly t: 'welcome'; readonly ticket: string }
  /** The connection ends after it. `wait`: milliseconds after which another try can succeed. */
  | { readonly t: 'refused'; readonly reason: Refusal; readonly wait?: number }
  | ({ readonly t: 'state' } & StudentState)
  /** A recording without inputs. All its inputs follow, and then a clock. */
  | { readonly t: 'run'; readonly run: number; readonly start: Recording }
  | { readonly t: 'inputs'; readonly inputs: readonly Input[] }
  /** It takes the place of the run. All its moves follow, and then a clock. */
  | { readonly t: 'experiment'; readonly run: number; readonly play: string }
  | { readonly t: 'moves'; readonly moves: readonly unknown[] }
  | { readonly t: 'clock'; readonly clock: Clock }
  | { readonly t: 'look'; readonly look: Look | undefined }
  /** Without a lab, it says that none is running. */
  | { readonly t: 'lab'; readonly lab: Lab | undefined }
  | { readonly t: 'heartbeat' };

/** A student offers one of these beside the protocol's name, as `KIND.VALUE`. So it is in no address. */
export interface Credential {
  readonly kind: 'code' | 'key' | 'ticket';
  readonly value: string;
}

export function parseObject(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

const isHash = (value: unknown): value is string => typeof value === 'string' && /^[0-9a-f]{0,64}$/.test(value);
const isText = (value: unknown, most: number): value is string => typeof value === 'string' && value.length <= most;

export function parseFromStudent(text: string): FromStudent | undefined {
  const message = parseObject(text) ?? {};
  const { t, run, at, hash, isTrying, poll, answer, isUp, name, lab, request, part, parts, data } = message;
  if (t === 'here' && isCount(run) && isCount(at) && isHash(hash))
    return { t, run, at, hash, isTrying: isTrying === true };
  if (t === 'answer' && isCount(poll) && isAnswer(answer)) return { t, poll, answer };
  if (t === 'hand' && typeof isUp === 'boolean' && typeof name === 'string')
    return { t, isUp, name: plainText(name, MAX_NAME_LENGTH) };
  if (t === 'run-part' && isCount(request) && isCount(part) && isCount(parts) && typeof data === 'string')
    return { t, request, part, parts, data };
  const prediction = parsePrediction(message['prediction']);
  if (t === 'prediction' && typeof lab === 'string' && prediction !== undefined) return { t, lab, prediction };
  const report = parseReport(message['report']);
  return t === 'report' && typeof lab === 'string' && report !== undefined ? { t, lab, report } : undefined;
}

export function isAnswer(value: unknown): value is Vote {
  return Number.isFinite(value) || (Array.isArray(value) && value.every((id) => typeof id === 'string'));
}

export function parseClock(value: unknown): Clock | undefined {
  if (!isObject(value)) return undefined;
  const { until, hash, speed, running } = value;
  if (!isCount(until) || !isHash(hash) || typeof running !== 'boolean') return undefined;
  return speed === 'max' || (typeof speed === 'number' && speed > 0) ? { until, hash, speed, running } : undefined;
}

export function parseQuestion(value: unknown): ClassQuestion | undefined {
  if (!isObject(value)) return undefined;
  const { id, kind, text, options: given, many, ordered, manifests = [] } = value;
  if (kind !== 'when' && kind !== 'which' && kind !== 'number' && kind !== 'choice') return undefined;
  if (!isText(id, MAX_QUESTION_LENGTH) || !isText(text, MAX_QUESTION_LENGTH)) return undefined;
  if (!Array.isArray(given) || given.length > MAX_OPTIONS) return undefined;
  const options = given.flatMap((option: unknown) =>
    isObject(option) && isText(option['id'], MAX_QUESTION_LENGTH) && isText(option['label'], MAX_QUESTION_LENGTH)
      ? [{ id: option['id'], label: option['label'] }]
      : [],
  );
  if (options.length < given.length) return undefined;
  if (!Array.isArray(manifests) || manifests.length > MAX_MANIFESTS || !manifests.every(isManifest)) return undefined;
  return {
    id,
    kind,
    text,
    options,
    many: many === true,
    ordered: ordered === true,
    ...(manifests.length > 0 && { manifests }),
  };
}

const isManifest = (value: unknown): value is Manifest =>
  isObject(value) && isText(value['path'], MAX_QUESTION_LENGTH) && isText(value['text'], MAX_MANIFEST_LENGTH);
