import { SECOND } from '../../../sim/env.ts';
import { typed } from '../typing.ts';
import type { Part } from './part.ts';

/** The API servers charge a quota for each pod. It never runs out, so the apps become complete. */
export const quota: Part = {
  name: 'quota',
  oneIn: 2,
  inputs: ({ session, boot }) => typed(boot + SECOND, session, 'kubectl create quota all --hard=pods=500'),
};
