/** The times that learners can guess, in seconds. All questions share this scale, so it gives no answer away. */
export const STOPS = [
  0.05, 0.1, 0.2, 0.3, 0.5, 1, 1.5, 2, 3, 5, 7, 10, 15, 20, 30, 40, 50, 60, 90, 120, 180, 240, 300, 360, 480, 600, 900,
] as const;

/** The place of a time on the scale, from 0 to 1. The stops have equal distances. */
export function placeOf(seconds: number): number {
  const next = STOPS.findIndex((stop) => stop >= seconds);
  const [before, after] = [STOPS[next - 1], STOPS[next]];
  if (after === undefined) return 1;
  if (before === undefined) return 0;
  return (next - 1 + (seconds - before) / (after - before)) / (STOPS.length - 1);
}
