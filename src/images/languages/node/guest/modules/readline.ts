import { LineReader, type LineSource, type Output } from '../line-reader.ts';
import { missing } from '../missing.ts';
import { defineHidden, type Signal } from '../values.ts';
import { api as promises } from './readline/promises.ts';

type Answer = (line: string) => void;
type Done = () => void;

class Interface extends LineReader {
  question(query: string, options?: Answer | { readonly signal?: Signal }, answer?: Answer): void {
    if (typeof options === 'function') this.ask(query, options);
    else if (answer !== undefined) this.ask(query, answer, options?.signal);
  }
}

defineHidden(
  Interface.prototype.question,
  Symbol.for('nodejs.util.promisify.custom'),
  promises.Interface.prototype.question,
);

const move = (by: number, back: string, forth: string): string =>
  by ? `\x1b[${Math.abs(by)}${by < 0 ? back : forth}` : '';

export const api = {
  ...missing('readline', 'emitKeypressEvents', ' It reads whole lines.'),
  Interface,
  createInterface: (...source: LineSource) => new Interface(...source),
  promises,
  clearLine: (output: Output, side: number, done?: Done) =>
    output.write(`\x1b[${side < 0 ? 1 : side > 0 ? 0 : 2}K`, done),
  clearScreenDown: (output: Output, done?: Done) => output.write('\x1b[0J', done),
  cursorTo: (output: Output, x: number, y?: number | Done, done?: Done) =>
    typeof y === 'number' ? output.write(`\x1b[${y + 1};${x + 1}H`, done) : output.write(`\x1b[${x + 1}G`, y ?? done),
  moveCursor: (output: Output, x: number, y: number, done?: Done) =>
    output.write(move(x, 'D', 'C') + move(y, 'A', 'B'), done),
};
