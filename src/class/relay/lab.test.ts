import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { GatewayNames } from '../../api/protocols/page-gateway.ts';
import { must } from '../../lib/assert.ts';
import { MAX_PART_LENGTH, MAX_PARTS, parseReport, type LabProgress, type LabReport } from '../lab.ts';
import { MAX_PREDICTIONS, parsePrediction } from '../predictions.ts';
import { ClassNames, MAX_STUDENT_BYTES, type ToStudent, type ToTeacher } from '../protocol.ts';
import { commonestError, ranked, reasonsOf, statusOf, stepCounts, STUCK_AFTER } from '../triage.ts';
import { GATEWAY_TOKEN, openClassroom, Peer, student, type Classroom } from './class.testing.ts';
import { MAX_BURST } from './connection.ts';
import { HeldLab } from './held-lab.ts';

const LAB = { id: 'a', title: 'Pods', kind: 'name', source: 'first-pod' } as const;
const COUNTS = { item: 1, items: 1, step: 1, steps: 4, failures: 0, hints: 0, solutions: 0 };
const PREDICTION = { item: 1, number: 1, question: 'What happens?', guess: 'Nothing', isRight: undefined };
const working = (progress: Partial<LabProgress> = {}, name = ''): LabReport => ({
  name,
  activity: 'working',
  progress: { ...COUNTS, title: '', goal: '', command: '', error: '', ...progress },
});

describe('a lab on loopback', () => {
  let room: Classroom;
  let teacher: Peer<ToTeacher>;
  beforeEach(async () => {
    room = await openClassroom();
    teacher = await room.teacher();
    teacher.send({ t: 'lab', lab: LAB });
  });
  afterEach(() => room.close());

  async function send(peer: Peer<ToStudent>, report: unknown): Promise<void> {
    const { lab } = await peer.last('lab', (message) => message.lab !== undefined);
    peer.send({ t: 'report', lab: lab?.id, report });
  }

  async function rowsWith(count: number) {
    const { lab } = await teacher.last('lab', ({ lab }) => lab?.rows.filter((row) => row.progress).length === count);
    return must(lab).rows;
  }

  it('shows 100 students to the teacher alone, also after reloads', async () => {
    const peers = await Promise.all(Array.from({ length: 100 }, () => room.join()));
    for (const [i, peer] of peers.entries()) {
      const error = i < 30 ? `pods "secret-${i}" not found` : '';
      await send(peer, working({ step: 1 + (i % 4), error, failures: i === 20 ? 3 : 0 }, `secret ${i}`));
    }
    const rows = await rowsWith(100);
    expect(ranked(rows)[0]?.name).toBe('secret 20');
    expect(stepCounts(rows).map(({ count }) => count)).toEqual([25, 25, 25, 25]);
    expect(commonestError(rows)?.count).toBe(30);

    const { ticket } = await must(peers.shift()).last('welcome');
    await student(room.server.port, `ticket.${ticket}`).last('lab');
    teacher = await room.teacher();
    expect(await rowsWith(100)).toEqual(rows.map((row) => ({ ...row, elapsed: expect.any(Number) })));

    teacher.send({ t: 'lab' });
    for (const peer of peers) await peer.last('lab', ({ lab }) => lab === undefined);
    expect(JSON.stringify(peers.map(({ heard }) => heard))).not.toContain('secret');
  });

  it('fetches a run in parts for a page that never gets the name', async () => {
    const [owner, other] = [await room.join(), await room.join()];
    await send(owner, working({}, 'secret'));
    await rowsWith(1);
    const tab = new Peer<ToTeacher>(`ws://127.0.0.1:${room.port}${ClassNames.leadPath}`, [
      GatewayNames.protocol,
      GATEWAY_TOKEN,
    ]);
    await tab.last('class');
    tab.send({ t: 'fetch-run', seat: 1 });
    const parts = ['a'.repeat(MAX_PART_LENGTH), 'b'];
    for (const [part, data] of parts.entries()) {
      const { wantedPart } = await owner.last('state', (state) => state.wantedPart?.part === part);
      other.send({ t: 'run-part', ...wantedPart, parts: 1, data: 'wrong' });
      owner.send({ t: 'run-part', ...wantedPart, parts: 2, data });
    }
    expect((await tab.last('student-run')).data).toBe(parts.join(''));
    expect(JSON.stringify([tab.heard, other.heard])).not.toMatch(/secret|wantedPart/);
  });

  it('applies the limits on size, rate and form to reports', async () => {
    const [large, fast, malformed] = [await room.join(), await room.join(), await room.join()];
    await send(large, working({ error: 'a'.repeat(MAX_STUDENT_BYTES) }));
    for (let i = 0; i < 10 * MAX_BURST; i++) await send(fast, working());
    await send(malformed, working({ step: -1 }));
    expect(await large.ended).toBe(1009);
    expect((await fast.last('refused')).reason).toBe('too-fast');
    expect((await malformed.last('refused')).reason).toBe('bad-message');
  });
});

it.each(['😀', '\ud800', '\u0001', '"'])('the longest report fits into a message: %j', (character) => {
  const text = character.repeat(5_000);
  const report = must(parseReport(working({ title: text, goal: text, command: text, error: text }, text)));
  expect(Buffer.byteLength(JSON.stringify({ t: 'report', lab: 'a'.repeat(36), report }))).toBeLessThan(
    MAX_STUDENT_BYTES,
  );
});

it('counts each student’s first guess, with the verdict that follows it', () => {
  const lab = new HeldLab(LAB, 0);
  for (const [seat, guess] of ['Nothing', 'An error', 'An error'].entries()) {
    lab.report(seat, working());
    lab.predict(seat, { ...PREDICTION, guess });
  }
  lab.predict(1, { ...PREDICTION, guess: 'An error', isRight: false });
  lab.report(1, { name: '', activity: 'away' });
  lab.predict(1, { ...PREDICTION, guess: 'An error' });
  for (const seat of [0, 1, 2]) lab.predict(seat, { ...PREDICTION, isRight: true });
  expect(lab.predictions()[0]?.guesses).toEqual([
    { guess: 'An error', count: 2, right: 0, wrong: 1 },
    { guess: 'Nothing', count: 1, right: 1, wrong: 0 },
  ]);
  for (let number = 0; number < 4 * MAX_PREDICTIONS; number++) lab.predict(number % 2, { ...PREDICTION, number });
  expect(lab.predictions()).toHaveLength(MAX_PREDICTIONS);
});

it('rejects a malformed prediction, and truncates a long one to fit into a message', () => {
  expect(parsePrediction({ ...PREDICTION, guess: 1 })).toBeUndefined();
  const text = '😀'.repeat(5_000);
  const prediction = must(parsePrediction({ ...PREDICTION, question: text, guess: text }));
  const message = JSON.stringify({ t: 'prediction', lab: 'a'.repeat(36), prediction });
  expect(Buffer.byteLength(message)).toBeLessThan(MAX_STUDENT_BYTES);
});

it('ranks a silently stuck student right after the raised hands, even after a reload', () => {
  const lab = new HeldLab(LAB, 0);
  const online = new Set([1, 4, 5, 6, 7]);
  for (const seat of [2, 3, 4, 5, 6, 7]) lab.report(seat, working());
  lab.tick(STUCK_AFTER, online);
  lab.report(2, { name: '', activity: 'done' });
  for (const seat of [4, 7]) lab.report(seat, working({ step: 2 }));
  lab.report(5, working({ step: 2, failures: 3 }));
  lab.report(6, { name: '', activity: 'starting' });
  lab.tick(STUCK_AFTER + 60_000, online);
  lab.report(6, working());
  const rows = [1, 2, 3, 4, 5, 6, 7, 8].flatMap(
    (seat) => lab.rowOf(seat, online.has(seat), seat === 7 ? '' : undefined) ?? [],
  );
  expect(ranked(rows).map((row) => [row.seat, statusOf(row), ...reasonsOf(row)].join())).toEqual([
    '7,needs-help,Hand raised',
    '6,needs-help,4 minutes on this step',
    '5,needs-help,3 recent commands failed',
    '4,working',
    '1,not-started',
    '3,offline',
    '2,done',
  ]);
});

it.each([
  ['bash: kubctl: command not found', 'bash: kubeclt: command not found', 2],
  ['container a is not valid for pod web', 'container b is not valid for pod shop-x7k2p', 2],
  ['error parsing a.yaml: line 3: bad key', 'error parsing b.yml: line 12: bad key', 2],
  ['pods "web" not found', 'pods "web" already exists', 1],
  ['pods "web" not found', 'services "web" not found', 1],
  ['deployments.apps "web" not found', 'jobs.batch "web" not found', 1],
])('groups errors that differ only in names: %s, %s', (first, second, count) => {
  const lab = new HeldLab(LAB, 0);
  for (const [seat, error] of [first, second].entries()) lab.report(seat, working({ error }));
  expect(commonestError([0, 1].map((seat) => must(lab.rowOf(seat, true, undefined))))?.count).toBe(count);
});

it.each<[string, (lab: HeldLab) => void]>([
  ['is offline', (lab) => lab.tick(1, new Set())],
  ["isn't responding", (lab) => lab.tick(60_000, new Set([1]))],
  ['512 KB', (lab) => lab.transfers.get(1)?.receive({ request: 1, part: 0, parts: MAX_PARTS + 1, data: '' })],
  ['has ended', (lab) => lab.end()],
])('says why a run is unavailable: %s', async (reason, cause) => {
  const lab = new HeldLab(LAB, 0);
  lab.report(1, working());
  const run = lab.fetchRun(1);
  cause(lab);
  await expect(run).rejects.toThrow(reason);
});
