import {
  isAnswered,
  MAX_TOTAL_RATE,
  MAX_WAITING_VISITS,
  mistakeIn,
  MOST_VISITORS,
  outcomeOf,
  type Visit,
  type VisitorState,
} from '../../api/visitors.ts';
import { MILLISECOND, type Cancel, type Env } from '../../sim/env.ts';
import { routeSetter, type SetRoute } from './routes.ts';
import { open, type VisitResult } from './visit.ts';

type RegularVisit = Visit & { readonly every: number };

interface Visitor {
  readonly visit: RegularVisit;
  answered: number;
  failed: number;
  slow: number;
  last?: string;
  cancel: Cancel;
}

const TOO_MANY: VisitResult = { error: `Kubarium simulates at most ${MAX_WAITING_VISITS} pending requests`, took: 0 };

/** Everybody on the internet who opens an address of the cluster. An `internet` note records the result of each visit. */
export class Visitors {
  readonly #env: Env;
  readonly #visitors = new Map<string, Visitor>();
  readonly #setRoute: SetRoute;
  #waiting = 0;

  constructor(env: Env) {
    this.#env = env;
    this.#setRoute = routeSetter(env);
    // Visitors of an earlier process are gone.
    this.#changed();
  }

  list(): readonly VisitorState[] {
    return [...this.#visitors.values()].map(({ cancel: _, visit, ...counts }) => ({ ...visit, ...counts }));
  }

  /** One visit, apart from the regular ones. */
  async visit(visit: Visit): Promise<VisitResult> {
    const { url } = visit;
    return this.#env.because(this.#env.step({ by: 'visitor', url }), async () => {
      const result = await open(this.#env, visit, this.#setRoute);
      this.#env.trace({ type: 'internet', url, ...result });
      return result;
    });
  }

  /** Begins regular visits, or changes their options. Returns what is wrong with them. */
  begin(visit: RegularVisit): string | undefined {
    const mistake = mistakeIn(visit);
    if (mistake !== undefined) return mistake;
    const others = this.#visits().filter(({ url }) => url !== visit.url);
    if (others.length >= MOST_VISITORS)
      return `there are ${MOST_VISITORS} regular visitors already: stop one of them first`;
    if (Math.round([visit, ...others].reduce((rate, { every }) => rate + 1000 / every, 0)) > MAX_TOTAL_RATE)
      return `all addresses together get at most ${MAX_TOTAL_RATE} visits a second: lower another rate first`;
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
      this.#visitors.delete(visitor.visit.url);
    }
    this.#changed();
    return stopped.length > 0;
  }

  #start(visit: RegularVisit): void {
    const visitor: Visitor = { visit, answered: 0, failed: 0, slow: 0, cancel: () => undefined };
    this.#visitors.set(visit.url, visitor);
    const next = (): void => {
      visitor.cancel = this.#env.after(visit.every * MILLISECOND, next);
      this.#env.spawn(() => this.#visitRegularly(visitor));
    };
    // Later visits have no cause: nobody asked for each of them.
    this.#env.because(undefined, next);
  }

  async #visitRegularly(visitor: Visitor): Promise<void> {
    const { url } = visitor.visit;
    const env = this.#env;
    await env.because(env.step({ by: 'visitor', url }), async () => {
      const { body: _, ...result } =
        ++this.#waiting > MAX_WAITING_VISITS ? TOO_MANY : await open(env, visitor.visit, this.#setRoute);
      this.#waiting--;
      if (isAnswered(result)) visitor.answered++;
      else visitor.failed++;
      if (outcomeOf(result) === 'slow') visitor.slow++;
      visitor.last = resultText(result);
      env.trace({ type: 'internet', url, regular: true, ...result });
    });
  }

  #visits(): RegularVisit[] {
    return [...this.#visitors.values()].map(({ visit }) => visit);
  }

  #changed(): void {
    this.#env.trace({ type: 'visitors', visitors: this.#visits() });
  }
}

/** `200 in 11 ms`, or the error. */
export function resultText({ status, connected, error = '', took, retries, certificate }: VisitResult): string {
  const tls = certificate === undefined ? '' : `, certificate of ${certificate}`;
  const answer = connected ? 'connected' : status;
  const text = answer === undefined ? error : `${answer} in ${Math.round(took / MILLISECOND)} ms${tls}`;
  return retries === undefined ? text : `${text} (${retries.count + 1} attempts)`;
}
