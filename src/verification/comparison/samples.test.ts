import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startSimulatedServer } from './simulated-server.testing.ts';
import { agrees, type RecordedStep } from './steps.testing.ts';

const SAMPLES = join(import.meta.dirname, 'samples');

it.each(readdirSync(SAMPLES))("gives the real server's verdicts in %s", async (file) => {
  const lines = readFileSync(join(SAMPLES, file), 'utf8').trim().split('\n');
  const send = await startSimulatedServer();
  const differences = [];
  for (const [index, line] of lines.entries()) {
    const step = JSON.parse(line) as RecordedStep;
    const actual = await send(step);
    const isRight = step.verdict === undefined ? actual.code < 300 : agrees(step.verdict, actual);
    if (!isRight) differences.push({ line: index + 1, expected: step.verdict, actual });
  }
  expect(differences).toEqual([]);
});
