import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runTranscript } from '../../lib/datadriven.ts';
import { Scenario } from './scenario.ts';

/** Runs the transcripts of a folder with `npm test -- --full`, and otherwise only the `quick` one. */
export function describeScenarios(folder: string, quick: string): void {
  const files =
    process.env['FULL_TESTS'] === undefined ? [quick] : readdirSync(folder).filter((name) => name.endsWith('.txt'));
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
