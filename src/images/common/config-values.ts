import { isObject } from '../../lib/json.ts';

/** A map of a configuration file. Its values have any type until a program reads them. */
export type Config = Readonly<Record<string, unknown>>;

/** The value if it is a map, or an empty one. */
export const record = (value: unknown): Config => (isObject(value) ? value : {});
/** The value if it is a list, or an empty one. */
export const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
/** A map whose values are texts. */
export const texts = (value: unknown): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(record(value)).map(([name, text]) => [name, String(text)]));
