import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runTranscript } from '../../lib/datadriven.ts';
import { Scenario } from './scenario.ts';

/** Runs the transcripts of a folder. The slow ones (`*.full.txt`) run only with `npm test -- --full`. */
export function describeScenarios(folder: string): void {
  const isWanted = (name: string): boolean => !name.endsWith('.full.txt') || process.env['FULL_TESTS'] !== undefined;
  const files = readdirSync(folder).filter((name) => name.endsWith('.txt') && isWanted(name));
  describe(`scenarios: ${basename(folder)}`, () => {
    it.each(files.sort())('%s matches its transcript', async (file) => {
      const scenario = new Scenario();
      const differences = await runTranscript(join(folder, file), (command, words, input) =>
        scenario.run(command, words, input),
      );
      expect(differences).toEqual([]);
    });
  });
}
