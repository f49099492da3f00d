import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { LESSON_FORMAT, type Lesson } from '../lesson.ts';
import { parseLesson } from '../parse.ts';
import { checkLesson } from './check.ts';
import { FILES, FOLDER } from './lessons.testing.ts';
import { lessonName } from '../header.ts';

const HEAD = '---\ntitle: a\nmachines: controlPlanes=1 workers=1\n---\n';

/** A line that ends with `← words` must get a mistake with these words, and no other line may get one. */
async function expectMistakes(body: string): Promise<void> {
  const lines = `${HEAD}${body.replaceAll("'''", '```')}`.split('\n').map((line) => line.split(' ← '));
  const { mistakes } = await checkLesson(lines.map(([text]) => text).join('\n'));
  const expected = lines.flatMap(([, ...all], i) =>
    all.map((words): object => ({ line: i + 1, message: expect.stringContaining(words) })),
  );
  expect([...mistakes].sort((a, b) => a.line - b.line)).toEqual(expected);
}

describe('the checker of lessons', () => {
  it('plays a lesson that stores a pod with a wrong shape', () =>
    expectMistakes(`Store it.
'''do
etcdctl put /registry/pods/default/x '{"metadata":{"name":"x"},"spec":{},"status":{"conditions":{}}}'
'''
'''until
acted count pods --not-ready > 0
'''`));

  it('finds wrong predictions, spoilers, claims, causes and cheats', () =>
    expectMistakes(`'''setup
kubectl create deployment web --image=nginx
wait ready-pods 1
'''
Two ConfigMaps come within 3 seconds. ← "two" reveals the answer ← "3 seconds" reveals the answer
'''show ← matches nothing on the map
select: service/none
'''
'''predict number
How many?
answer: count created configmaps
- 1..2 ← this guess is not wrong: the run's answer is 2
  say: No.
- 3
  say: No.
'''
'''predict when
When?
answer: configmap/b
'''
'''predict choice ← are all true
What?
- A
  if: configmap/a
- B
  if: configmap/b
'''
'''predict which ← but the choices are
Which?
answer: created configmaps
among: list a c
'''
'''do
kubectl create configmap a
run 3s
kubectl create configmap b
'''
'''cheat
kubectl create configmap a ← this cheat reaches the goal
kubectl create configmap b
'''
'''until
acted configmap/a
wait configmap/b
'''
'''expect
count pods = 7 ← count pods is "1"
'''
'''why ← should trace back to "do"
pod web creator
'''
'''why ← Why? has no answer
node none
'''
## Second
'''predict choice ← no option is true
What?
- A
  if: configmap/x
- B
  if: configmap/y
'''
'''predict when ← did not become true before the goal
When?
answer: configmap/x
'''
'''until
run 1s
'''
## Third
'''do
kubectl create configmap c
'''
'''until ← is true before the learner acts
wait configmap/a
'''`));

  it('finds a broken invariant and a solution that misses the goal', () =>
    expectMistakes(`'''do
kubectl run a --image=nginx
wait ready-pods 1
etcdctl put /registry/pods/default/a "$(etcdctl get /registry/pods/default/a --print-value-only | sed s/worker-1/cp-1/g)"
'''
'''until ← the invariant
wait pods --on cp-1
'''
## Second
'''do
try kubectl get pod none
'''
'''until
wait count configmaps = 9 within 2s ← did not become true in time; count configmaps is "1"
'''`));

  it('refuses the charts of a subject that never exists', () =>
    expectMistakes(`Create it.
'''show
charts: deployment/web pods
'''
'''show ← "deploy/default/web" has no metrics in this run
charts: deploy/web
'''
'''show ← "worker-2" has no metrics
charts: worker-2 cpu
'''
'''show
charts: off
'''
'''do
kubectl create deployment web --image=nginx
'''
'''until
acted deployment/web
'''`));

  it('reports a query that fails with an error', () =>
    expectMistakes(`'''vary
app: a b(
'''
'''until
run 1s
'''
'''expect
pods -l app={{app}} ← is false when the goal is reached ← fails with an error
'''`));

  it('stops at a command that fails, and downloads nothing', () =>
    expectMistakes(`'''setup
kubectl apply -f https://example.com/a.yaml ← exited with code 1
'''
Text`));
});

describe('the course', () => {
  it('has lessons that can be read, each with a name of its own', () => {
    const unread = FILES.flatMap((name) => parseLesson(readFileSync(`${FOLDER}${name}`, 'utf8')).mistakes);
    expect(unread).toEqual([]);
    expect(new Set(FILES.map(lessonName)).size).toBe(FILES.length);
  });

  const lessons = (): Lesson[] =>
    FILES.flatMap((name) => parseLesson(readFileSync(`${FOLDER}${name}`, 'utf8')).lesson ?? []);

  it('names its goals, and tries three wrong repairs on each exercise', () => {
    const isWeak = ({ format, kind, steps }: Lesson): boolean =>
      format !== LESSON_FORMAT || (kind === 'exercise' && steps.flatMap(({ cheats }) => cheats).length < 3);
    expect(
      lessons()
        .filter(isWeak)
        .map(({ title }) => title),
    ).toEqual([]);
  });

  it('prints the solution of at most half of its action steps', () => {
    const acting = lessons().flatMap(({ steps }) => steps.filter(({ solution }) => solution.length > 0));
    const printing = acting.filter(({ intro, task, solution }) => {
      const text = [...intro, ...task].map((part) => (part.kind === 'text' ? part.markdown : '')).join('\n');
      const parts = solution.filter((part) => part.kind === 'line' || part.kind === 'write');
      return parts.every((part) => text.includes(part.text.trim()));
    });
    expect(printing.length).toBeLessThanOrEqual(acting.length / 2);
  });
});
