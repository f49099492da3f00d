import { expect, it } from 'vitest';
import { withoutGeneratedEnds } from './generated-names.ts';

it.each([
  ['web-7957885594-bbm4t', 'web'],
  ['backup-29453760-bbm4t', 'backup'],
  ['upgrade-health-check-1767225600123', 'upgrade-health-check'],
  ['upgrade-health-check-1767225600123-bbm4t', 'upgrade-health-check'],
  ['db-0', 'db-0'],
])('%s is %s in every run', (name, stable) => expect(withoutGeneratedEnds(name)).toBe(stable));
