import { isAnswered, mistakeIn, MOST_VISITORS, type Visit, type VisitorState } from '../../api/visitors.ts';
import { MILLISECOND, type Cancel, type Env } from '../../sim/env.ts';
import { open, type VisitResult } from './visit.ts';

interface Visitor extends Visit {
  readonly every: number;
  answered: number;
  failed: number;
  last?: string;
  cancel: Cancel;
}

/** Everybody on the internet who opens an address of the cluster. An `internet` note records the result of each visit. */
export class Visitors {
  readonly #env: Env;
  readonly #visitors = new Map<string, Visitor>();

  constructor(env: Env) {
    this.#env = env;
    // Visitors of an earlier process are gone.
    this.#changed();
  }

  list(): readonly VisitorState[] {
    return [...this.#visitors.values()].map(({ cancel: _, ...state }) => state);
  }

  /** One visit, apart from the regular ones. */
  async visit(visit: Visit): Promise<VisitResult> {
    const { url } = visit;
    return this.#env.because(this.#env.step({ by: 'visitor', url }), async () => {
      const result = await open(this.#env, visit);
      this.#env.trace({ type: 'internet', url, ...result });
      return result;
    });
  }

  /** Begins regular visits, or changes their interval. Returns what is wrong with them. */
  begin(visit: Visit & { readonly every: number }): string | undefined {
    const mistake = mistakeIn(visit);
    if (mistake !== undefined) return mistake;
    if (!this.#visitors.has(visit.url) && this.#visitors.size >= MOST_VISITORS)
      return `there are ${MOST_VISITORS} regular visitors already: stop one of them first`;
    this.#visitors.get(visit.url)?.cancel();
    this.#start(visit);
    this.#changed();
    return undefined;
  }

  /** Returns whether there were any. */
  stop(url: string): boolean {
    const stopped =
      url === 'all' ? [...this.#visitors.values()] : [this.#visitors.get(url)].filter((one) => one !== undefined);
    for (const visitor of stopped) {
      visitor.cancel();
      this.#visitors.delete(visitor.url);
    }
    this.#changed();
    return stopped.length > 0;
  }

  #start(visit: Visit & { readonly every: number }): void {
    const visitor: Visitor = { ...visit, answered: 0, failed: 0, cancel: () => undefined };
    this.#visitors.set(visit.url, visitor);
    const next = (): void => {
      visitor.cancel = this.#env.after(visitor.every * MILLISECOND, next);
      this.#env.spawn(() => this.#visitRegularly(visitor));
    };
    // Later visits have no cause: nobody asked for each of them.
    this.#env.because(undefined, next);
  }

  async #visitRegularly(visitor: Visitor): Promise<void> {
    const { url } = visitor;
    const env = this.#env;
    await env.because(env.step({ by: 'visitor', url }), async () => {
      const { body: _, ...result } = await open(env, visitor);
      if (isAnswered(result)) visitor.answered++;
      else visitor.failed++;
      visitor.last = resultText(result);
      env.trace({ type: 'internet', url, regular: true, ...result });
    });
  }

  #changed(): void {
    const visitors = [...this.#visitors.values()].map(({ url, every, resolve }) => ({
      url,
      every,
      ...(resolve === undefined ? {} : { resolve }),
    }));
    this.#env.trace({ type: 'visitors', visitors });
  }
}

/** `200 in 11 ms`, or the error. */
export function resultText({ status, error = '', took, certificate }: VisitResult): string {
  const tls = certificate === undefined ? '' : `, certificate of ${certificate}`;
  return status === undefined ? error : `${status} in ${Math.round(took / MILLISECOND)} ms${tls}`;
}
