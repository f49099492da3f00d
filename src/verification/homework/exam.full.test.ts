import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { gradeFiles } from '../../bin/commands/grade.ts';
import { lessonHash } from '../../course/homework/hand-in.ts';
import { gradeWork } from '../../course/homework/replay.ts';
import { BUILD } from '../../sim/build.ts';

const fixture = (name: string): string =>
  readFileSync(join(import.meta.dirname, '../../course/homework/fixtures', name), 'utf8');

it('writes partial credit for an exam into a copy of the gradebook, and a provisional score once accepted', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => {
    log.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const [gradebook, original] = [join(folder, 'canvas.csv'), fixture('canvas.csv')];
  // The student granted too many permissions, which halves the score.
  const submission = fixture('hand-in-exam.json');
  writeFileSync(gradebook, original);
  writeFileSync(join(folder, 'a.json'), submission.replaceAll('"abc123"', `"${BUILD}"`));
  writeFileSync(join(folder, 'b.json'), submission.replace('a@example', 'twin@example'));
  const replays: Record<string, ReturnType<typeof gradeWork>> = {};
  const grade = (...flags: string[]) =>
    gradeFiles([folder, '--gradebook', gradebook, ...flags], {
      size: 1,
      // Rewording the task shouldn't outdate the fixture.
      grade: (task) =>
        (replays[String(task.work.recording.build)] ??= gradeWork({
          ...task,
          work: { ...task.work, lessonHash: lessonHash(task.text) },
        })),
    });
  await expect(grade('--csv', gradebook)).rejects.toThrow('would overwrite');
  await expect(grade('--column', 'Quiz')).rejects.toThrow('--column:\n  Lab (8)\n  Midterm (9)');
  expect(await grade()).toBe(0);
  const output = String(log.mock.calls[0]?.[0]);
  expect(output).toMatch(/\(a@example.org\) +partly solved \(50%\) +3.75 of 7.5/);
  expect(output).toContain('another version of Kubarium. The replay scores 50%.');
  expect(output).toContain('is identical to the one from Student Ä');
  expect(output).toMatch(/\(twin@example.org\) +provisional \(50%\) +3.75 of 7.5 \(provisional\)/);
  expect(output).toContain('(2): The work provisionally earns 7.5');
  expect(output).toContain('--accept-provisional');
  const filledRows = () => readFileSync(join(folder, 'canvas-graded.csv'), 'utf8').trim().split(/\r?\n/).slice(1);
  const ownBuild = '"Ä, Student",1,701,a@example.org,Section 1,7.5';
  expect(filledRows()).toEqual([ownBuild]);
  await grade('--accept-provisional');
  expect(filledRows()).toEqual([ownBuild, '"Ä, Student",2,702,twin@example.org,Section 1,7.5']);
  expect(readFileSync(gradebook, 'utf8')).toBe(original);
});
