import type { Document, Value } from './documents.ts';

/** One command for a collection, and the options of `find`. */
export interface Operation {
  readonly name: string;
  readonly database: string;
  readonly collection: string;
  readonly args: readonly Value[];
  readonly sort?: Document;
  readonly limit?: number;
  readonly skip?: number;
}
