// Turns an open experiment into what the user gives away.
import type { Play, Side } from '../../course/experiment/play.ts';
import { neededChoices } from '../../recording/needed-choices.ts';
import type { Micros } from '../../sim/env.ts';
import type { InputAction, Recording } from '../../sim/session.ts';
import { newSecret } from '../session/options.ts';
import { needsItsKeys } from '../share/iframe-text.ts';
import { inputsInLesson } from '../share/imported-secrets.ts';
import { isPast } from '../stores/trace-store.ts';
import type { Comparison } from './comparison.ts';

/** Everything in a play that may contain a Secret. */
export function inputsOf({ source, moves }: Play): InputAction[] {
  const before =
    source.kind === 'file' ? inputsInLesson(source.text) : source.sides.flatMap(({ recording }) => recording.inputs);
  return [...before, ...moves.flatMap((move) => (move.kind === 'input' ? move.input : []))];
}

/** The earlier moment that the screen shows, since the end of the setup. */
export function momentOf({ state }: Comparison): Micros | undefined {
  const { controls, start } = state.getState();
  const trace = controls?.trace.getState();
  return trace && isPast(trace) ? Math.max(0, trace.status.now - start) : undefined;
}

/** Whether the play has to keep the keys that open this page's gateway. */
export const keepsKeys = ({ source }: Play): boolean =>
  source.kind === 'runs' && source.sides.some(({ recording }) => needsItsKeys(recording));

/** Recordings get other keys, and keep only what a replay needs. `ran`: the recording of each column, with the choices that it made. */
export function withPublicRecordings(play: Play, ran: readonly (Recording | undefined)[]): Play {
  if (play.source.kind === 'file') return play;
  const secret = keepsKeys(play) ? undefined : newSecret();
  const sides = play.source.sides.map(({ name, lines, recording }, i): Side => {
    const { format, seed, epoch, inputs, until } = recording;
    const topology = secret && recording.topology['secret'] ? { ...recording.topology, secret } : recording.topology;
    const choices = neededChoices(ran[i] ?? recording);
    return { name, lines, recording: { format, seed, topology, epoch, until, hash: '', choices, inputs } };
  });
  return { ...play, source: { ...play.source, sides } };
}
