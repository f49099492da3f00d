import type { Json } from '../../../lib/json.ts';

/** JSON values one after another, with or without space between them. */
export function* jsonStream(source: string): Generator<Json, void, undefined> {
  let [start, depth, quoted] = [0, 0, false];
  const value = (end: number): Json => {
    const text = source.slice(start, end);
    start = end;
    try {
      return JSON.parse(text) as Json;
    } catch {
      // The engine's own text differs between browsers.
      const line = source.slice(0, end).split('\n').length;
      throw new SyntaxError(`Invalid literal at line ${line}, column ${end - source.lastIndexOf('\n', end - 1) - 1}`);
    }
  };
  for (let i = 0; i < source.length; i++) {
    const letter = source[i] ?? '';
    if (quoted) {
      if (letter === '\\') i++;
      else if (letter === '"') {
        quoted = false;
        if (depth === 0) yield value(i + 1);
      }
    } else if (letter === '"') quoted = true;
    else if (letter === '{' || letter === '[') depth++;
    else if (letter === '}' || letter === ']') {
      if (--depth === 0) yield value(i + 1);
    } else if (depth === 0 && /\s/.test(letter)) {
      if (source.slice(start, i).trim() === '') start = i + 1;
      else yield value(i);
    }
  }
  if (source.slice(start).trim() === '') return;
  if (depth > 0 || quoted)
    throw new SyntaxError(`Unfinished JSON term at EOF at line ${source.split('\n').length}, column 0`);
  yield value(source.length);
}
