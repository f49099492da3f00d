// CI replays or grades one cheap fixture of each stored format. The other tests of fixtures only open them, and replay them in the sweep.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isReady, podsOf } from '../../cluster/cluster.ts';
import { playOut, setUp } from '../../course/experiment/runner.ts';
import { gradeText } from '../../course/homework/csv.ts';
import { parseHandIn } from '../../course/homework/hand-in.ts';
import { gradeWork } from '../../course/homework/replay.ts';
import { must } from '../../lib/assert.ts';
import { parseRecording } from '../../recording/recording.ts';
import { parseAttempt, tasksOf } from '../../ui/exam/attempt.ts';
import { playInText } from '../../ui/experiment/link.ts';
import { parsePlace } from '../../ui/lessons/place.ts';
import { filesOf } from './fixtures.testing.ts';
import { expectAcceptedDifferences, expectStory, replayStored } from './replay.testing.ts';

const { textOf } = filesOf('.');

interface Replay {
  readonly formats: readonly string[];
  readonly fixture: string;
  readonly outcome: string;
  check(text: string, fixture: string): Promise<void>;
}

const tellsItsStory = (text: string, fixture: string): Promise<void> => expectStory(fixture, parseRecording(text));

/** Grades the work on the lesson that the teacher wrote. */
async function gradeOfOwnLesson(submission: string): Promise<string> {
  const { assignment, name: student, works } = parseHandIn(submission);
  const lesson = must(assignment.items.find((item) => 'text' in item));
  const index = assignment.items.indexOf(lesson);
  const work = must(works[index] ?? undefined);
  return gradeText(await gradeWork({ assignment, index, student, text: lesson.text, work }));
}

const REPLAYS: readonly Replay[] = [
  {
    formats: ['kubarium/1'],
    fixture: 'b-editor-visitors-etcd-leader.json',
    outcome: "applies the editor's manifest, and restarts the killed etcd member",
    async check(text, fixture) {
      const { cluster, story, printed } = await replayStored(parseRecording(text));
      expect(podsOf(cluster.view, 'default').filter(isReady)).toHaveLength(6);
      const hasElected = story.notices.some(({ kind }) => kind === 'leader-elected');
      expectAcceptedDifferences(fixture, hasElected ? [] : ['etcd elects no new leader']);
      expect(printed.match(/etcd-cp-\d(?= +\S+ +Running +1 )/g)).toEqual(['etcd-cp-3']);
    },
  },
  {
    formats: ['kubarium/2'],
    fixture: '0.12.0/docker.kubarium.json',
    outcome: 'finds its volume, its network and the container that it names',
    check: tellsItsStory,
  },
  {
    formats: ['kubarium/3'],
    fixture: '0.12.0/snapshot.kubarium.json',
    outcome: 'drains a node of its snapshot',
    check: tellsItsStory,
  },
  {
    formats: ['kubarium-experiment/1'],
    fixture: '0.12.0/experiment.kubarium.json',
    outcome: 'has the scores that its page showed',
    async check(text) {
      const play = await playInText(text);
      const { results, mishaps } = await playOut(await setUp(play), play);
      expect(mishaps).toEqual([[], []]);
      // A correction may move a request across the start or the end of the outage.
      const about = (count: number) => expect.closeTo(count, -0.5);
      expect(results).toMatchObject([
        { visits: about(33), failedVisits: about(13) },
        { visits: about(33), failedVisits: 0 },
      ]);
    },
  },
  {
    formats: ['kubarium-assignment/1'],
    fixture: '0.7.0/hand-in.json',
    outcome: "keeps the grade of a teacher's lesson",
    async check(text) {
      expect(await gradeOfOwnLesson(text)).toBe('solved alone');
    },
  },
  {
    formats: ['kubarium-hand-in/1', 'kubarium-assignment/3', 'kubarium-lesson/2'],
    fixture: '0.12.0/hand-in.json',
    outcome: 'keeps its grade',
    async check(text) {
      expect(textOf('0.12.0/grades.csv')).toContain(`"Student B","${await gradeOfOwnLesson(text)}"`);
    },
  },
  {
    formats: ['kubarium-exam/1'],
    fixture: '0.10.0/exam-in-progress.json',
    outcome: 'keeps the points of a partly solved task',
    async check(stored) {
      const attempt = parseAttempt(
        must(Object.values<string>(JSON.parse(stored)).find((text) => text.includes('kubarium-exam/1'))),
      );
      const { text } = must(tasksOf(attempt)[0]);
      const { work } = must(attempt.answers[0]?.saved);
      const { score } = await gradeWork({
        assignment: attempt.assignment,
        index: 0,
        student: attempt.name,
        text,
        work,
      });
      expect(score).toMatchObject({ points: 3, maxPoints: 6 });
    },
  },
  {
    formats: ['kubarium-lesson-place/1'],
    fixture: '0.7.0/place.json',
    outcome: "repeats its setup and the student's commands",
    async check(text) {
      const { story } = await replayStored(must(parsePlace(JSON.parse(text), text)).recording);
      expect(story.commands.at(-1)).toMatchObject({ line: expect.stringContaining('kubeadm token create'), status: 0 });
    },
  },
];

/** Formats that a test in another file replays. */
const REPLAYED_ELSEWHERE = [
  {
    formats: ['kubarium-assignment/2'],
    file: 'src/verification/homework/editions.full.test.ts',
    title: 'the grader replays a submission on its edition',
  },
  {
    formats: ['kubarium-lesson/1'],
    file: 'src/course/check/format.full.test.ts',
    title: 'plays every block of the format kubarium-lesson/1',
  },
  {
    formats: ['kubarium-autosave/1', 'kubarium-picture/1'],
    file: 'e2e/page/release-0.12.0.full.test.ts',
    title: 'an autosave of 0.12.0 comes back whole without its picture',
  },
];

/** These contain no run of their own, or only wrap one of the formats above. */
const NOTHING_TO_REPLAY = [
  'kubarium-drill/1',
  'kubarium-drill-manifests/1',
  'kubarium-file/1',
  'kubarium-progress/1',
  'kubarium-scorm/1',
];

for (const { formats, fixture, outcome, check } of REPLAYS)
  it(`${fixture} ${outcome}`, async () => {
    const text = textOf(fixture);
    for (const format of formats) expect(text).toContain(format);
    await check(text, fixture);
  });

it('CI replays every format that the source names', () => {
  const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test|\.testing)\.tsx?$/.test(file))
    .map((file) => readFileSync(join('src', file), 'utf8'));
  const named = sources.flatMap((text) => text.match(/(?<=['`])kubarium(?:-[a-z]+)*\/\d+/g) ?? []);
  const inCi = [
    ...REPLAYS.filter(({ outcome }) => !outcome.includes('@sweep')),
    // Only a test outside of any `describe` is sure to have no tag.
    ...REPLAYED_ELSEWHERE.filter(({ file, title }) =>
      readFileSync(file, 'utf8')
        .split('\n')
        .some((line) => line.startsWith(`it('${title}',`) || line.startsWith(`test('${title}',`)),
    ),
  ];
  const covered = [...inCi.flatMap(({ formats }) => formats), ...NOTHING_TO_REPLAY];
  expect(covered.toSorted()).toEqual([...new Set(named)].toSorted());
});
