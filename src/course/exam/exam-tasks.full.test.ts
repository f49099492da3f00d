import { describe, expect, it } from 'vitest';
import { must } from '../../lib/assert.ts';
import { checkTask } from '../check/check-task.ts';
import { TASK_TEXTS } from './tasks.testing.ts';

describe('exam tasks', () => {
  it.each([...TASK_TEXTS.keys()])('%s earns nothing untouched, and full marks with its main solution', async (name) => {
    const { mistakes, measured } = await checkTask(must(TASK_TEXTS.get(name)), { mainOnly: true });
    expect(mistakes).toEqual([]);
    expect(measured).toHaveLength(1);
  });

  it.each([...TASK_TEXTS.keys()])('%s passes all its checks @sweep', async (name) => {
    const seeds = Number(process.env['LESSON_SEEDS'] ?? 1);
    const { mistakes, measured } = await checkTask(must(TASK_TEXTS.get(name)), { seeds });
    expect(mistakes).toEqual([]);
    expect(measured.length).toBeGreaterThanOrEqual(3);
  });

  it('reports free points, a solution that fails, and a wrong answer that passes', async () => {
    const broken = must(TASK_TEXTS.get('read-only-account'))
      .replace('workers=1', 'controlPlaneNodes=false workers=0')
      .replace('require serviceaccount/{{account}}', 'require serviceaccount/default')
      .replace('--verb=list,get', '--verb=list')
      .replace(/ {2}test .*\n/g, '');
    const { mistakes } = await checkTask(broken);
    expect(mistakes.map(({ message }) => message.split('\n')[0])).toEqual([
      'seed 1: the untouched cluster earns 1 points instead of 0',
      'seed 2: this answer earns 1 points instead of 4',
      'seed 3: this answer earns 4 points instead of 2',
    ]);
  });
});
