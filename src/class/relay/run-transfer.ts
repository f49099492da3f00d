import { MAX_PART_LENGTH, MAX_PARTS, type PartRequest, type RunPart } from '../lab.ts';

/** Milliseconds. Five parts a second leave half of the student's rate limit for other messages. */
const PART_INTERVAL = 200;
const PART_TIMEOUT = 30_000;

/** Fetches a student's run part by part. The relay sets the pace, because browsers throttle timers in hidden tabs. */
export class RunTransfer {
  readonly result: Promise<string>;
  wanted: PartRequest;
  isOver = false;
  readonly #parts: string[] = [];
  #requestedAt: number;
  #resolve: (data: string) => void = () => undefined;
  #reject: (error: Error) => void = () => undefined;

  constructor(request: number, now: number) {
    this.wanted = { request, part: 0 };
    this.#requestedAt = now;
    this.result = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  /** Ignores parts that are repeated or weren't requested. */
  receive({ request, part, parts, data }: RunPart): void {
    if (request !== this.wanted.request || part !== this.wanted.part || part < this.#parts.length) return;
    if (parts === 0)
      return this.fail(
        "This student doesn't have the lab open right now. They may also have declined to share a Secret.",
      );
    if (parts > MAX_PARTS)
      return this.fail(`This run exceeds the limit of ${(MAX_PARTS * MAX_PART_LENGTH) / 1_000} KB after compression.`);
    if (this.#parts.push(data) < parts) return;
    this.isOver = true;
    this.#resolve(this.#parts.join(''));
  }

  tick(now: number): void {
    const waited = now - this.#requestedAt;
    if (waited >= PART_TIMEOUT) return this.fail("This student's page isn't responding.");
    if (waited < PART_INTERVAL || this.wanted.part === this.#parts.length) return;
    this.wanted = { ...this.wanted, part: this.#parts.length };
    this.#requestedAt = now;
  }

  fail(reason: string): void {
    this.isOver = true;
    this.#reject(new Error(reason));
  }
}
