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

/** The ReplicaSet of a Deployment that this word names, itself or through one of its pods. */
export function setOf(word: string): string | undefined {
  return /^(.+-[4-9bcdf]{6,10})(?:-[bcdfghjklmnpqrstvwxz2456789]{5})?$/.exec(word)?.[1];
}

/** The words that may be ids of containers. crictl takes any start of an id, and the name of a process has the whole one. */
export function idsIn(input: Input): string[] {
  const text = textOf(input);
  const id = text.includes('crictl') ? /^(?=.*[a-f]|.{12})[0-9a-f]{3,64}$/ : /^[0-9a-f]{64}$/;
  return wordsOf(text).filter((word, index, words) => id.test(word) && words[index - 1] !== ':');
}
