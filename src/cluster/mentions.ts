import type { Input } from '../sim/session.ts';

/** Separates names, addresses and numbers. The texts of inputs are JSON and contain URLs, so escapes separate them too. */
const SEPARATOR = /(\\[nrt]|%[0-9A-F]{2}|[^a-z0-9.-]|(?<=[a-z])\.|\.(?!\d))/;

export function textOf(input: Input): string {
  if (input.kind === 'worker-lost') return input.worker;
  if (input.kind === 'fault') return input.command;
  return `${input.process} ${input.kind === 'text' ? input.text : ''}`;
}

/** The words of a text and the separators between them. Joined, they are the text again. */
export function wordsOf(text: string): string[] {
  return text.split(SEPARATOR);
}
