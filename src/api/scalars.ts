/** RFC 3339 with seconds: `2026-11-22T13:21:48Z`. */
export type Time = string;

/** RFC 3339 with microseconds: `2026-11-22T13:21:48.000000Z`. */
export type MicroTime = string;

/** An amount such as `100m` or `64Mi`; see quantity.ts. */
export type Quantity = string;

/** A number, a percentage or a port's name. */
export type IntOrString = number | string;
