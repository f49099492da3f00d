import { afterEach, expect, it, vi } from 'vitest';
import type { ExplainOptions } from '../../library/why.ts';
import { MINUTE } from '../../sim/env.ts';
import { explainFile } from './why.ts';

const DIAGNOSIS = {
  atSeconds: 600,
  healthy: false,
  summary: 'Down.',
  explanation: ['Refused.'],
  causes: [],
  search: null,
};
const PROVEN = { ...DIAGNOSIS, causes: [{ action: 'patch', proven: true }] };
const CHANGE = { diff: '- port: 81\n+ port: 80\n' };
const REPORT = { ...PROVEN, search: { outcome: 'found', summary: 'Fixed.', notes: [], replays: 2, changes: [CHANGE] } };

vi.mock('../../library/why.ts', () => ({
  async explainRecording(_: string, { onReplay, onPartial }: ExplainOptions) {
    const until = 10 * MINUTE;
    for (const now of [MINUTE, until]) onReplay?.('diagnosis', { run: 1, without: [], now, until });
    onPartial?.(DIAGNOSIS);
    onPartial?.(PROVEN);
    for (const now of [MINUTE, until]) onReplay?.('change', { run: 2, without: [], now, until });
    return REPORT;
  },
}));

afterEach(() => void vi.restoreAllMocks());

async function outputOf(...flags: readonly string[]): Promise<string[]> {
  const lines: string[] = [];
  vi.spyOn(console, 'log').mockImplementation((text) => lines.push(text));
  vi.spyOn(console, 'error').mockImplementation((text) => lines.push(`stderr: ${text}`));
  await explainFile(['package.json', ...flags]);
  return lines;
}

it('prints each part of the answer as soon as it is known, and logs each step once', async () => {
  expect(await outputOf()).toEqual([
    'stderr: Replaying the run (10:00)',
    'At the end of the run (10:00):\nDown.\n\nRefused.',
    'Proven cause: patch',
    'stderr: Looking for a change that works (replay 2)',
    `\nFixed.\n\n${CHANGE.diff}`,
  ]);
});

it('prints only the whole report as JSON', async () => {
  const printed = (await outputOf('--json')).filter((line) => !line.startsWith('stderr: '));
  expect(printed.map((text) => JSON.parse(text))).toEqual([REPORT]);
});
