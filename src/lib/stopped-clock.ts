/**
 * Runs a library that looks at the clock for an optional timeout. The clock shows 0 during the call, so the result cannot depend on
 * it. Workers ban the real clock (sim/poison.ts).
 */
export function withStoppedClock<T>(action: () => T): T {
  const { now } = Date;
  Date.now = () => 0;
  try {
    return action();
  } finally {
    Date.now = now;
  }
}
