/** A failure that is part of normal operation. An outage causes thousands of them, and capturing their stacks would slow it down. */
export class StacklessError extends Error {
  constructor(message: string) {
    const limit = Error.stackTraceLimit;
    Error.stackTraceLimit = 0;
    super(message);
    Error.stackTraceLimit = limit;
  }
}
