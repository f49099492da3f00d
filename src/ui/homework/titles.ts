import { parseHeader } from '../../course/header.ts';
import type { Item } from '../../course/homework/assignment.ts';
import type { Header } from '../../course/lesson.ts';
import { entryNamed } from '../lessons/catalogue.ts';

export function headerOf(item: Item): Pick<Header, 'title' | 'minutes'> {
  if ('text' in item) return parseHeader(item.text) ?? { title: 'A lesson with an error', minutes: 0 };
  return entryNamed(item.name) ?? { title: `${item.name} (not in this version of Kubarium)`, minutes: 0 };
}

export const minutesOf = (items: readonly Item[]): number => items.reduce((sum, one) => sum + headerOf(one).minutes, 0);

/** A part of a file's name. */
export const slugOf = (text: string): string =>
  (text.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join('-').slice(0, 40) || 'unnamed';
