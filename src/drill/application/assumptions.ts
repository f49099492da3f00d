import { listed } from '../../observe/selectors/words.ts';
import { sortBy } from '../../lib/order.ts';
import type { Assumption } from '../result.ts';
import type { SourceObject } from './application.ts';

/** Names in one assumption. */
const MAX_NAMES = 40;
const ORDER = ['chart', 'stand-in', 'model', 'placeholder', 'cluster', 'skipped'];

/** `Deployment shop`, `Secret team/db` */
export function objectText({ kind, namespace, name }: Pick<SourceObject, 'kind' | 'namespace' | 'name'>): string {
  return `${kind} ${namespace === '' || namespace === 'default' ? '' : `${namespace}/`}${name}`;
}

/** Collects assumptions. Subjects with the same statement share one sentence: "STATEMENT: a, b and c." */
export class Assumptions {
  readonly #all = new Map<string, { readonly kind: Assumption['kind']; readonly subjects: Set<string> }>();

  add(kind: Assumption['kind'], statement: string, subject?: string): void {
    const entry = this.#all.get(statement) ?? { kind, subjects: new Set() };
    if (subject !== undefined) entry.subjects.add(subject);
    this.#all.set(statement, entry);
  }

  list(): Assumption[] {
    return sortBy(this.#all, ([, { kind }]) => ORDER.indexOf(kind)).map(([statement, { kind, subjects }]) => ({
      kind,
      text: `${statement}${subjects.size === 0 ? '' : `: ${listed([...subjects], MAX_NAMES)}`}.`,
    }));
  }
}
