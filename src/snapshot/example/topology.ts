import type { JsonObject } from '../../sim/env.ts';
import { readSnapshot } from '../read.ts';
import { productionList } from './production.ts';

/** The example passes through the same reader as a user's file. */
export const productionTopology = (): Promise<JsonObject> =>
  readSnapshot({ 'production.json': JSON.stringify(productionList()) });
