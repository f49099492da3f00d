import { LineReader, type LineSource } from '../../line-reader.ts';
import { missing } from '../../missing.ts';
import { onAbort, type Signal } from '../../values.ts';

class Interface extends LineReader {
  question(query: string, { signal }: { readonly signal?: Signal } = {}): Promise<string> {
    return new Promise((resolve, reject) => {
      onAbort(signal, reject);
      this.ask(query, resolve, signal);
    });
  }
}

export const api = {
  ...missing('readline/promises', 'Readline'),
  Interface,
  createInterface: (...source: LineSource) => new Interface(...source),
};
