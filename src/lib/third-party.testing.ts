import { join } from 'node:path';

/** The folder with test data of other projects. CONTRIBUTING.md lists its files. Without it, their tests are skipped. */
export const THIRD_PARTY = process.env['KUBARIUM_TEST_DATA'] || undefined;

export function thirdParty(path: string): string {
  if (THIRD_PARTY === undefined) throw new Error(`Set KUBARIUM_TEST_DATA to a folder that contains ${path}.`);
  return join(THIRD_PARTY, path);
}
