import type { Vote, ClassQuestion, Poll } from '../protocol.ts';

/** The votes on one question. Each student has one, and can change it until the teacher reveals the counts. */
export class Ballot {
  /** Everybody may see this. */
  poll: Poll;
  readonly #votes = new Map<string, Vote>();

  constructor(number: number, question: ClassQuestion) {
    this.poll = { number, question };
  }

  get size(): number {
    return this.#votes.size;
  }

  answerOf(ticket: string): Vote | undefined {
    return this.#votes.get(ticket);
  }

  /** Ignores an answer that does not fit the question. */
  vote(ticket: string, answer: Vote): void {
    const { question, counts } = this.poll;
    const valid = counts === undefined ? normalized(question, answer) : undefined;
    if (valid !== undefined) this.#votes.set(ticket, valid);
  }

  withdraw(ticket: string): void {
    this.#votes.delete(ticket);
  }

  reveal(fact: Vote | undefined): void {
    const counts = new Map<string, { answer: Vote; count: number }>();
    for (const answer of this.#votes.values()) {
      const key = JSON.stringify(answer);
      counts.set(key, { answer, count: (counts.get(key)?.count ?? 0) + 1 });
    }
    this.poll = { ...this.poll, counts: [...counts.values()].sort((a, b) => b.count - a.count), fact };
  }
}

/** Equal answers get the same form. */
function normalized({ kind, options, many, ordered }: ClassQuestion, answer: Vote): Vote | undefined {
  if (kind === 'when' || kind === 'number') return typeof answer === 'number' && answer >= 0 ? answer : undefined;
  if (typeof answer === 'number') return undefined;
  const known = options.map(({ id }) => id).filter((id) => answer.includes(id));
  if (known.length !== answer.length || (!many && answer.length !== 1)) return undefined;
  return ordered ? answer : known;
}
