// Each release's page saved the files in its folder, and its `kubarium grade` wrote the CSV files. The hashes are its `lessonHash` of
// each bundled text. The HTML files lack their loader and archive. Never edit these files or make them again.
// CI only opens them here, and formats.full.test.ts replays one of each format.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { gradeFiles } from '../../bin/commands/grade.ts';
import { checkLesson } from '../../course/check/check.ts';
import { parseAssignment } from '../../course/homework/assignment.ts';
import { gradeWork } from '../../course/homework/replay.ts';
import { parseLesson } from '../../course/parse.ts';
import { readApplication } from '../../drill/application/read.ts';
import { must } from '../../lib/assert.ts';
import { unseal } from '../../lib/sealed-text.ts';
import { parseRecording } from '../../recording/recording.ts';
import { branchesOf } from '../../recording/stored-branches.ts';
import { parseKeptDrills, unsealDrill } from '../../ui/drill/stored-manifests.ts';
import { parseAttempt, scoreOf, tasksOf, verdictOf } from '../../ui/exam/attempt.ts';
import { keyOf, parseOwnHandIn } from '../../ui/homework/student-work.ts';
import { sourceOf } from '../../ui/lessons/address.ts';
import { parsePlace } from '../../ui/lessons/place.ts';
import { parseBookmark } from '../../ui/saved-work/bookmark.ts';
import { parseProgress } from '../../ui/saved-work/progress.ts';
import { parseSavedRun } from '../../ui/session/saved-run.ts';
import { recordingInLink } from '../../ui/share/run-link.ts';
import { parseChoice } from '../../ui/widgets/panes/frame.ts';
import { exitCodesOf, filesOf } from './fixtures.testing.ts';
import { expectStory } from './replay.testing.ts';

const PANELS = { sizes: { timeline: 3.25 }, open: { timeline: true } };
const WORK_PANELS = { sizes: { dock: 6 }, open: { dock: true } };
const DRILL_SETTINGS = { workers: 2, zones: 1, skip: { length: 7 } };
const FULL_DRILL_SETTINGS = {
  ...DRILL_SETTINGS,
  visits: 5,
  machineSize: { cpus: 2, memoryGi: 4 },
  accept: [{ workload: 'shop', failures: ['crash'], reason: 'One replica is enough for now' }],
};
/** Their fixtures come from the same actions. */
const RELEASES_WITH_EXAMS = ['0.9.0', '0.10.0'];
const RELEASES = [
  {
    version: '0.3.0',
    solvedBySubmission: { solved: 2, shown: 0, unsolved: 0 },
    drillSettings: DRILL_SETTINGS,
    panels: PANELS,
  },
  {
    version: '0.4.0',
    solvedBySubmission: { solved: 15, partly: 0 },
    drillSettings: FULL_DRILL_SETTINGS,
    panels: { ...PANELS, work: WORK_PANELS },
  },
  ...RELEASES_WITH_EXAMS.map((version) => ({
    version,
    solvedBySubmission: { solved: 2, partly: 0 },
    drillSettings: FULL_DRILL_SETTINGS,
    panels: { ...PANELS, sizes: { timeline: 2.25 }, work: WORK_PANELS },
  })),
];
/** What the formats that 0.4.0 introduced contain. */
const RELEASES_WITH_BRANCHES = [
  {
    version: '0.4.0',
    branchName: 'without: power-off worker-2',
    works: [
      { hints: { 0: 1 }, shown: [1], place: { steps: 2, stepsDone: 2 } },
      { shown: [0], place: { steps: 3, stepsDone: 1, cursor: 1 } },
      { hints: { 0: 1 }, shown: [], place: { steps: 1, stepsDone: 0 } },
    ],
  },
  ...RELEASES_WITH_EXAMS.map((version) => ({
    version,
    branchName: 'before: power-off worker-2',
    works: [
      { hints: { 0: 1 }, shown: [], place: { steps: 1, stepsDone: 0 } },
      { guesses: [['p1-1', 1]], shown: [0], place: { steps: 1, stepsDone: 1 } },
    ],
  })),
];
/** One test replays every lesson of every submission. */
const GRADING_TIMEOUT = 900_000;

/** The grader quotes every cell. File names lose their folder, which depends on where the command ran. */
function rowsOf(csv: string): string[][] {
  const rows = csv
    .trim()
    .split(/\r?\n/)
    .map((line) => line.slice(1, -1).split('","'));
  return rows.map((row) => row.map((cell) => (cell.endsWith('.json') ? basename(cell) : cell)));
}

async function gradedRows(paths: readonly string[], ...flags: string[]): Promise<string[][]> {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => {
    log.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const csv = join(folder, 'grades.csv');
  expect(await gradeFiles([...paths, ...flags, '--csv', csv], { size: 1, grade: (task) => gradeWork(task) })).toBe(0);
  return rowsOf(readFileSync(csv, 'utf8'));
}

/** Later releases may append columns, as 0.4.0 did with the totals. */
function expectSameGrades(rows: readonly string[][], releasedCsv: string): void {
  const released = rowsOf(releasedCsv);
  expect(rows.map((row) => row.slice(0, must(released[0]).length))).toEqual(released);
}

describe.each(RELEASES)('$version', ({ version, solvedBySubmission, drillSettings, panels }) => {
  const { pathOf, textOf, linkIn } = filesOf(version);

  it('a file, its link and its autosave have the same inputs', () => {
    const file = parseRecording(textOf('run.kubarium.json'));
    const { inputs } = file;
    const link = must(recordingInLink(linkIn('link.txt')));
    const autosave = parseSavedRun(JSON.parse(textOf('autosave.json')));
    expect(exitCodesOf(file)).toEqual(Array(10).fill(0));
    expect([link, autosave?.recording]).toMatchObject([{ inputs }, { inputs }]);
    expect(new Map(autosave?.files).get('note.txt')).toBe('Grüße\n');
  });

  it('a link tells its story @sweep', async () => {
    await expectStory(`${version}/link.txt`, must(recordingInLink(linkIn('link.txt'))));
  });

  it("a lesson's place and progress open", () => {
    const stored = JSON.parse(textOf('place.json'));
    const { start, cursor, help, guesses } = stored;
    expect(parsePlace(stored, textOf('place.json'))).toMatchObject({ start, cursor, help, guesses: new Map(guesses) });
    expect(parseLesson(stored.text).mistakes).toEqual([]);
    expect(parseProgress(textOf('progress.json'))).toEqual(JSON.parse(textOf('progress.json')).lessons);
  });

  it('the lesson of a place passes its check @sweep', async () => {
    expect((await checkLesson(JSON.parse(textOf('place.json')).text)).mistakes).toEqual([]);
  });

  it('an assignment opens from its link', () => {
    const sealed = must(linkIn('assignment-link.txt').get('assignment') ?? undefined);
    expect(parseAssignment(unseal(sealed, { maxBytes: 1e6 }))).toEqual(parseAssignment(textOf('assignment.json')));
  });

  it('submissions keep their grades @sweep', { timeout: GRADING_TIMEOUT }, async () => {
    const files = ['assignment.json', ...Object.keys(solvedBySubmission).map((name) => `hand-in-${name}.json`)];
    const rows = await gradedRows(files.map(pathOf));
    expectSameGrades(rows, textOf('grades.csv'));
    const totalColumn = must(rows[0]).indexOf('Total solved');
    expect(rows.slice(1).map((row) => Number(row[totalColumn]))).toEqual(Object.values(solvedBySubmission));
  });

  it('a drill opens from its link and from the browser, with its drill file', async () => {
    const input = unsealDrill(linkIn('drill-link.txt').get('drill') ?? '');
    expect(parseKeptDrills(textOf('drills.json')).at(-1)).toMatchObject({ input });
    expect((await readApplication(input)).settings).toMatchObject(drillSettings);
  });

  it('the panels keep their sizes', () => {
    expect(parseChoice(JSON.parse(textOf('settings.json'))['kubarium.panels'])).toEqual(panels);
  });
});

describe.each(RELEASES_WITH_BRANCHES)('$version', ({ version, branchName, works }) => {
  const { textOf, linkIn } = filesOf(version);

  it('a file and an autosave keep a second branch', () => {
    const file = parseRecording(textOf('run.kubarium.json'));
    const { branches } = branchesOf(file);
    expect(branches).toMatchObject([{ id: 'A' }, { id: 'B', name: branchName, from: { branch: 'A' } }]);
    const autosave = parseSavedRun(JSON.parse(textOf('autosave.json')));
    expect(autosave?.recording).toMatchObject({ otherBranches: must(file.otherBranches) });
    const { recording } = must(branches[1]);
    expect(recording.story?.commands.at(-1)).toMatchObject({ line: expect.stringContaining('NotReady'), status: 1 });
  });

  it('the second branch tells its own story @sweep', async () => {
    const { branches } = branchesOf(parseRecording(textOf('run.kubarium.json')));
    await expectStory(`${version}/run.kubarium.json B`, must(branches[1]).recording);
  });

  it("a teacher's lesson opens from its link", () => {
    expect(sourceOf(linkIn('lesson-link.txt'))).toEqual({ text: textOf('lesson.md') });
    expect(parseLesson(textOf('lesson.md')).mistakes).toEqual([]);
  });

  it("a teacher's lesson passes its check @sweep", async () => {
    expect((await checkLesson(textOf('lesson.md'))).mistakes).toEqual([]);
  });

  it('homework in progress keeps its key, its places and the help that was taken', () => {
    const [key, text] = must(Object.entries<string>(JSON.parse(textOf('homework.json')))[0]);
    const homework = parseOwnHandIn(text);
    expect(keyOf(homework)).toBe(key);
    expect(homework.works.filter((work) => work !== null)).toMatchObject(works);
  });

  it('a drill of a packed chart keeps its values file and its overrides', async () => {
    const input = unsealDrill(linkIn('chart-drill-link.txt').get('drill') ?? '');
    expect(parseKeptDrills(textOf('drills.json'))[0]).toMatchObject({ input });
    const { objects } = await readApplication(input);
    expect(objects.find(({ kind }) => kind === 'Deployment')?.object).toMatchObject({
      spec: { replicas: 2, template: { spec: { containers: [{ image: 'nginx:1.28' }] } } },
    });
  });
});

describe.each(RELEASES_WITH_EXAMS)('an exam of %s', (version) => {
  const { pathOf, textOf, linkIn } = filesOf(version);
  const assignment = () => parseAssignment(textOf('exam-assignment.json'));

  function attemptIn(file: string) {
    const stored: Record<string, string> = JSON.parse(textOf(file));
    return parseAttempt(must(stored[keyOf({ assignment: assignment(), name: 'Student A', studentId: '1001' })]));
  }

  it('opens from its link with its time limit and points', () => {
    const sealed = must(linkIn('exam-assignment-link.txt').get('assignment') ?? undefined);
    expect(parseAssignment(unseal(sealed, { maxBytes: 1e6 }))).toEqual(assignment());
    expect(assignment()).toMatchObject({
      exam: { name: 'ckad', minutes: 30 },
      askFor: 'id',
      scoring: { points: [10, 10, 10] },
    });
  });

  it('keeps the flag and the draft of a task', () => {
    expect(attemptIn('exam-in-progress.json').answers).toMatchObject([
      { isFlagged: true, saved: { drafts: [['/home/user/notes.txt', 'unfinished']] } },
      {},
      { saved: { drafts: [] } },
    ]);
  });

  it('keeps the points of a partly solved task @sweep', async () => {
    const attempt = attemptIn('exam-in-progress.json');
    const { text } = must(tasksOf(attempt)[0]);
    const { work } = must(attempt.answers[0]?.saved);
    const grade = await gradeWork({ assignment: attempt.assignment, index: 0, student: attempt.name, text, work });
    const scored = attemptIn('exam-scored.json');
    expect(verdictOf({ ...scored, answers: scored.answers.with(0, { grade }) })).toBe('58% · Provisional');
    const { score } = grade;
    expect(score).toMatchObject({ points: 3, maxPoints: 6 });
    expect(score?.criteria.map(({ isMet }) => isMet)).toEqual([true, true, false, false]);
  });

  it('keeps its score after it has ended', () => {
    const attempt = attemptIn('exam-scored.json');
    expect(attempt.answers.map(({ grade }) => grade?.kind)).toEqual(['partial', undefined, 'alone']);
    expect(scoreOf(attempt).percent).toBeCloseTo(58.33);
  });

  it('earns the same points once the teacher accepts them @sweep', { timeout: GRADING_TIMEOUT }, async () => {
    const rows = await gradedRows(['exam-assignment.json', 'exam-hand-in.json'].map(pathOf), '--accept-provisional');
    expectSameGrades(rows, textOf('exam-grades.csv'));
  });
});

// A story has exit codes but no output, so these runs check their own results with `grep`, `wait` and `rollout status`.
describe.each([
  ['0.4.0', 'a dropped and a downloaded chart are installed, upgraded and rolled back', 'helm', 14],
  [
    '0.4.0',
    'the cluster survives losing an API server, an etcd member and a control plane machine',
    'control-plane',
    19,
  ],
  ['0.9.0', 'kubeadm upgrades a control plane machine and a worker from 1.35 to 1.36', 'upgrade', 15],
  ['0.9.0', 'containers, containerd and etcd are killed by their PIDs', 'pids', 22],
])('%s: %s', (version, _title, name, commands) => {
  const open = () => parseRecording(filesOf(version).textOf(`${name}.kubarium.json`));

  it('keeps its commands', () => expect(open().story?.commands).toHaveLength(commands));

  it('tells its story @sweep', () => expectStory(`${version}/${name}.kubarium.json`, open()));
});

it.each(['0.7.0', '0.9.0'])('a builder link of %s keeps its bare machines and its commands', (version) => {
  const recording = must(recordingInLink(filesOf(version).linkIn('builder-link.txt')));
  expect(recording.topology).toMatchObject({ bare: true });
  expect(recording.story?.commands.at(-1)).toMatchObject({ line: expect.stringMatching(/^visit /), status: 0 });
});

it('a builder link of 0.10.0 starts etcd on a bare machine', () => {
  const recording = must(recordingInLink(filesOf('0.10.0').linkIn('builder-link.txt')));
  expect(recording.topology).toMatchObject({ bare: true });
  expect(JSON.stringify(recording.inputs)).toContain('kubeadm init phase etcd local');
});

it.each([
  ['opening', 'examples/shop.yaml', 'kubectl exec shop-'],
  ['rolling-update', 'examples/rolling-update.yaml', 'nginx=nginx:1.28'],
])('a link of 0.10.0 to the example %s still applies %s', (name, file, command) => {
  const recording = must(recordingInLink(filesOf('0.10.0').linkIn(`${name}-link.txt`)));
  const lines = must(recording.story).commands.flatMap(({ line, status }) => (status === 0 ? line : []));
  expect(lines).toEqual(expect.arrayContaining([`kubectl apply -f ${file}`, expect.stringContaining(command)]));
});

it('a bookmark of 0.10.0 leads to the place in its lesson', () => {
  const stored = JSON.parse(filesOf('0.10.0').textOf('bookmark.json'));
  const text = stored['kubarium.lesson-place-1'];
  const { epoch } = must(parsePlace(JSON.parse(text), text)).recording;
  expect(parseBookmark(stored['kubarium.bookmark-1'])).toEqual({ name: 'stale-view', seed: 1, epoch });
});

it('a link to a run on Kubernetes 1.36 keeps its version and its commands', () => {
  const recording = must(recordingInLink(filesOf('.').linkIn('kubernetes-1.36-link.txt')));
  expect(exitCodesOf(recording)).toEqual([0, 0]);
  expect(recording.topology).toMatchObject({ version: '1.36' });
});

it.each([
  ['0.7.0/builder-link.txt', 'builds the same cluster from bare machines'],
  ['0.9.0/builder-link.txt', 'builds the same cluster from bare machines'],
  ['0.10.0/builder-link.txt', 'starts etcd on a bare machine'],
  ['0.10.0/opening-link.txt', 'still finds its nginx shop'],
  ['0.10.0/rolling-update-link.txt', 'still finds its nginx shop'],
  ['kubernetes-1.36-link.txt', 'replays commands that would fail on 1.35'],
])('%s %s @sweep', (file) => expectStory(file, must(recordingInLink(filesOf('.').linkIn(file)))));

it('a Try it branch in kubarium/3 keeps its change, in a file, a link and an autosave', () => {
  const { textOf, linkIn } = filesOf('.');
  const file = parseRecording(textOf('format-3-branches.json'));
  const link = recordingInLink(linkIn('format-3-link.txt'));
  const autosave = parseSavedRun(JSON.parse(textOf('format-3-autosave.json')));
  const expected = { format: 'kubarium/3', title: 'Try it', inputs: file.inputs };
  expect([file, link, autosave?.recording]).toMatchObject([expected, expected, expected]);
  expect(file.otherBranches).toMatchObject([{ format: 'kubarium/2' }]);
  expect(exitCodesOf(file)).toEqual([0, 0]);
});

it.each([
  ['format-3-branches.json', 'applies the change of its Try it branch'],
  ['0.11.0/try-it.kubarium.json', 'applies the change of its Try it branch'],
  ['0.11.0/local-cluster.kubarium.json', 'finds its built image and the Pod that it names'],
])('%s %s @sweep', (file) => expectStory(file, parseRecording(filesOf('.').textOf(file))));

describe('0.11.0', () => {
  const { pathOf, textOf, linkIn } = filesOf('0.11.0');

  it('a run on minikube and k3d keeps its commands', () => {
    const recording = parseRecording(textOf('local-cluster.kubarium.json'));
    expect(exitCodesOf(recording)).toEqual(Array(8).fill(0));
  });

  it('a Try it branch keeps its change, in a file, a link and an autosave', () => {
    const file = parseRecording(textOf('try-it.kubarium.json'));
    const link = must(recordingInLink(linkIn('try-it-link.txt')));
    const autosave = parseSavedRun(JSON.parse(textOf('try-it-autosave.json')));
    expect([link, autosave?.recording]).toMatchObject([{ inputs: file.inputs }, { inputs: file.inputs }]);
    expect(branchesOf(file).branches).toHaveLength(2);
    expect(file.format, 'so that older releases refuse it once it is saved again').toBe('kubarium/3');
    // Without the change, the Pod never starts.
    expect(file.story?.commands.at(-1)).toMatchObject({ line: expect.stringMatching(/^kubectl wait/), status: 0 });
  });

  it.each(['', 'lab-'])('%shand-in.json keeps its grade @sweep', { timeout: GRADING_TIMEOUT }, async (lab) => {
    const rows = await gradedRows([`${lab}assignment.json`, `${lab}hand-in.json`].map(pathOf));
    expectSameGrades(rows, textOf(`${lab}grades.csv`));
  });

  it('homework in progress keeps its key and its places', () => {
    const [key, text] = must(Object.entries<string>(JSON.parse(textOf('homework.json')))[0]);
    const homework = parseOwnHandIn(text);
    expect(keyOf(homework)).toBe(key);
    expect(homework.works).toMatchObject([{ shown: [0], place: { stepsDone: 3 } }, { place: { stepsDone: 1 } }]);
  });
});
