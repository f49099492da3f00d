import { get } from 'node:http';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { GatewayNames } from '../../api/protocols/page-gateway.ts';
import { ClassNames, MAX_STUDENT_BYTES, MAX_STUDENTS, type ClassQuestion, type ToStudent } from '../protocol.ts';
import type { Input } from '../../sim/session.ts';
import { GATEWAY_TOKEN, openClassroom, Peer, student, type Classroom } from './class.testing.ts';
import { MAX_BURST } from './connection.ts';
import { MAX_RUN_BYTES } from './held-run.ts';

let room: Classroom;
beforeEach(async () => {
  room = await openClassroom();
});
afterEach(() => room.close());

const fault = (at: number): Input => ({ at, kind: 'fault', command: 'power-off worker-1' });
const recording = { format: 'kubarium/1', seed: 1, topology: {}, epoch: 0, inputs: [fault(1)], until: 5, hash: 'aa' };
const clock = (until: number, hash = 'bb') => ({ until, hash, speed: 1, running: true });
const inputsOf = (peer: Peer<ToStudent>): Input[] => peer.all('inputs').flatMap(({ inputs }) => inputs);
const reasonOf = async (peer: Peer<ToStudent>): Promise<string> => (await peer.last('refused')).reason;
const withCredential = (credential: string): Peer<ToStudent> => student(room.server.port, credential);

const question: ClassQuestion = {
  id: 'q',
  kind: 'choice',
  text: 'Does it come back?',
  options: ['yes', 'no'].map((id) => ({ id, label: id })),
  many: false,
  ordered: false,
};

function page(path: string, host?: string): Promise<string> {
  const headers = host === undefined ? {} : { host };
  return new Promise((resolve) =>
    get({ host: '127.0.0.1', port: room.server.port, path, headers }, async (response) =>
      resolve(`${response.statusCode} ${(await response.toArray()).join('')}`),
    ),
  );
}

describe("the students' server", () => {
  it('serves the build without a secret, under the printed name only', async () => {
    const { port, invitation } = room.server;
    expect(invitation.address).toBe(`http://teacher.test:${port}`);
    expect(await page('/', `teacher.test:${port}`)).toBe('200 join');
    expect(await page('/index.html')).toBe(
      '200 <head>\n    <meta name="kubarium-class" content="student" /></head>cluster',
    );
    expect(await (await fetch(`http://127.0.0.1:${port}/assets/a.js`)).text()).toBe('code');
    expect(await page('/../kubeconfig')).toMatch(/^404/);
    for (const host of [`rebound.example:${port}`, `localhost:${port}`, 'teacher.test'])
      expect(await page('/index.html', host)).toBe(`403 The class is at ${invitation.address}\n`);
  });

  it('refuses sockets with a wrong Host or Origin, and has neither the gateway nor the lead', async () => {
    const { port, invitation } = room.server;
    const code = `code.${invitation.code}`;
    const refused = [
      student(port, code, { origin: 'http://evil.example' }),
      student(port, code, { origin: 'null' }),
      student(port, code, { origin: `http://rebound.example:${port}`, headers: { host: `rebound.example:${port}` } }),
      new Peer(`ws://127.0.0.1:${port}${GatewayNames.path}`, [GatewayNames.protocol, GATEWAY_TOKEN]),
      new Peer(`ws://127.0.0.1:${port}${ClassNames.leadPath}`, [GatewayNames.protocol, GATEWAY_TOKEN]),
    ];
    expect(await Promise.all(refused.map(({ ended }) => ended))).toEqual(refused.map(() => 403));
  });

  it("lets only a page with the token lead, at the teacher's own server", async () => {
    const url = `ws://127.0.0.1:${room.port}${ClassNames.leadPath}`;
    const html = await (await fetch(`http://127.0.0.1:${room.port}/`)).text();
    expect(html).not.toContain(GATEWAY_TOKEN);
    const refused = [
      new Peer(url, [GatewayNames.protocol, /content="(\w{64})"/.exec(html)?.[1] ?? '']),
      new Peer(url, [GatewayNames.protocol, room.server.invitation.code]),
      new Peer(url, [GatewayNames.protocol, GATEWAY_TOKEN], { origin: room.server.invitation.address }),
      new Peer(url, [GatewayNames.protocol, GATEWAY_TOKEN], {
        origin: 'http://a.example',
        headers: { host: 'a.example' },
      }),
    ];
    expect(await Promise.all(refused.map(({ ended }) => ended))).toEqual([403, 403, 403, 403]);
  });

  it('locks typed codes after five wrong ones, but admits the QR code and returning students', async () => {
    const { code, link } = room.server.invitation;
    const { ticket } = await (await room.join()).last('welcome');
    for (let i = 0; i < 6; i++) expect(await reasonOf(withCredential('ticket.old'))).toBe('wrong-code');
    for (const wrong of ['', 'A', '000000', `${code}A`, code.slice(1)]) {
      const peer = withCredential(`code.${wrong}`);
      expect(await peer.ended).toBe(1008);
      expect(peer.heard).toEqual([{ t: 'refused', reason: 'wrong-code' }]);
    }
    expect(await reasonOf(withCredential(`code.${code}`))).toBe('locked');
    expect(await reasonOf(withCredential(`key.${code}`))).toBe('wrong-code');
    await withCredential(`key.${link.split('=')[1]}`).last('welcome');
    expect(await withCredential(`ticket.${ticket}`).last('welcome')).toEqual({ t: 'welcome', ticket });
  });

  it('has a limit of seats, and a returning student keeps the seat', async () => {
    const teacher = await room.teacher();
    const first = await room.join();
    await Promise.all(Array.from({ length: MAX_STUDENTS - 1 }, () => room.join()));
    expect(await reasonOf(withCredential(`code.${room.server.invitation.code}`))).toBe('full');
    const again = withCredential(`ticket.${(await first.last('welcome')).ticket}`);
    await again.last('welcome');
    expect(await reasonOf(first)).toBe('replaced');
    again.socket.close();
    await again.ended;
    await teacher.last('state', ({ roster }) => roster.here === MAX_STUDENTS - 1);
    await room.join();
  });

  it("ends the connection of a student who sends too much, or a teacher's message", async () => {
    const teacher = await room.teacher();
    teacher.send({ t: 'run', recording });
    const watcher = await room.join();
    const large = await room.join();
    large.send({ t: 'hand', isUp: true, name: 'a'.repeat(MAX_STUDENT_BYTES) });
    expect(await large.ended).toBe(1009);
    const fast = await room.join();
    for (let i = 0; i < MAX_BURST * 50; i++) fast.send({ t: 'hand', isUp: false, name: '' });
    expect(await reasonOf(fast)).toBe('too-fast');
    const inputs = [fault(6)];
    const forbidden = [
      { t: 'lead' },
      { t: 'run', recording },
      { t: 'step', inputs, clock: clock(7) },
      { t: 'inputs', inputs },
    ];
    for (const message of [...forbidden, { t: 'reveal' }, { t: 'here', run: 1, at: -1, hash: '' }, []]) {
      const peer = await room.join();
      peer.send(message);
      expect(await reasonOf(peer)).toBe('bad-message');
    }
    teacher.send({ t: 'step', inputs: [], clock: clock(9) });
    await watcher.last('clock', ({ clock: { until } }) => until === 9);
    expect(inputsOf(watcher)).toEqual([fault(1)]);
  });
});

describe('the run', () => {
  it("reaches early and late students, and outlasts the teacher's page", async () => {
    const teacher = await room.teacher();
    const [early, phone] = [await room.join(), await room.join('')];
    teacher.send({ t: 'run', recording });
    teacher.send({ t: 'step', inputs: [fault(6)], clock: clock(7) });
    await early.last('clock', ({ clock: { until } }) => until === 7);
    teacher.socket.close();
    await phone.last('state', ({ hasTeacher }) => !hasTeacher);
    const late = await room.join();
    expect((await late.last('clock')).clock).toEqual(clock(7));
    for (const peer of [early, late]) expect(inputsOf(peer)).toEqual([fault(1), fault(6)]);
    expect(phone.all('run')).toEqual([]);
    const reloaded = await room.teacher();
    expect((await reloaded.last('leading')).held?.recording).toMatchObject({
      inputs: [fault(1), fault(6)],
      until: 7,
      hash: 'bb',
    });
    await room.teacher();
    await reloaded.last('replaced');
  });

  it('must pass the checks of a recording, and has a limit', async () => {
    const teacher = await room.teacher();
    const peer = await room.join();
    const refuses = (message: object, words: string) => {
      teacher.send(message);
      return teacher.last('problem', ({ text }) => text.includes(words));
    };
    await refuses({ t: 'run', recording: { ...recording, topology: { workers: -1 } } }, 'workers');
    teacher.send({ t: 'run', recording });
    await refuses({ t: 'step', inputs: [{ at: 6, kind: 'script' }], clock: clock(7) }, 'unknown kind');
    teacher.send({ t: 'step', inputs: [fault(8)], clock: clock(9) });
    const huge = { at: 1, kind: 'text', process: 'a/b', text: 'a'.repeat(MAX_RUN_BYTES) };
    await refuses({ t: 'run', recording: { ...recording, inputs: [huge] } }, 'too large');
    teacher.send({ t: 'ask', question });
    await peer.last('state', ({ poll }) => poll !== undefined);
    expect(inputsOf(peer)).toEqual([fault(1)]);
    expect((await peer.last('clock')).clock.until).toBe(5);
  });

  it('tells the teacher who is behind, differs or tries something', async () => {
    const teacher = await room.teacher();
    teacher.send({ t: 'run', recording });
    const reports = [{}, { hash: 'cc' }, { at: 2 }, { run: 0 }, { at: 2, isTrying: true }];
    for (const report of reports) (await room.join()).send({ t: 'here', run: 1, at: 5, hash: 'aa', ...report });
    (await room.join('')).send({ t: 'hand', isUp: true, name: ` <b>\u202e\n${'a'.repeat(99)}` });
    const roster = { here: 6, behind: 2, differs: 1, trying: 1, answered: 0, hands: [`<b>${'a'.repeat(37)}`] };
    await expect.poll(() => teacher.all('state').at(-1)?.roster, { timeout: 60_000 }).toEqual(roster);
    teacher.send({ t: 'lower-hands' });
    await teacher.last('state', (state) => state.roster.hands.length === 0);
  });
});

describe('a question', () => {
  it('has one vote per student, and nobody receives counts before the teacher reveals them', async () => {
    const teacher = await room.teacher();
    teacher.send({ t: 'ask', question });
    await teacher.last('state', ({ poll }) => poll !== undefined);
    const [a, b, c] = [await room.join(), await room.join(), await room.join()];
    const vote = async (peer: Peer<ToStudent>, id: string): Promise<void> => {
      peer.send({ t: 'answer', poll: 1, answer: [id] });
      await peer.last('state', ({ answer }) => String(answer) === id);
    };
    await vote(a, 'no');
    await vote(b, 'yes');
    for (const answer of [['maybe'], ['yes', 'no'], [], 3]) c.send({ t: 'answer', poll: 1, answer });
    c.send({ t: 'answer', poll: 2, answer: ['no'] });
    c.send({ t: 'hand', isUp: true, name: '' });
    await c.last('state', ({ isHandUp }) => isHandUp);
    const again = withCredential(`ticket.${(await a.last('welcome')).ticket}`);
    expect((await again.last('state')).answer).toEqual(['no']);
    await vote(again, 'yes');
    await teacher.last('state', ({ roster }) => roster.answered === 2);
    expect(JSON.stringify([teacher, a, b, c, again].map(({ heard }) => heard))).not.toMatch(/count|fact/);
    teacher.send({ t: 'reveal', fact: ['yes'] });
    const { poll } = await c.last('state', (state) => state.poll?.counts !== undefined);
    expect(poll).toMatchObject({ counts: [{ answer: ['yes'], count: 2 }], fact: ['yes'] });
    c.send({ t: 'answer', poll: 1, answer: ['no'] });
    c.send({ t: 'hand', isUp: false, name: '' });
    expect((await c.last('state', ({ isHandUp }) => !isHandUp)).answer).toBeUndefined();
  });
});

it('shows an experiment in place of the run, which it keeps for the teacher', async () => {
  const teacher = await room.teacher();
  const early = await room.join();
  teacher.send({ t: 'run', recording });
  teacher.send({ t: 'experiment', play: 'the source' });
  teacher.send({ t: 'moves', moves: ['first'], clock: clock(1) });
  teacher.send({ t: 'moves', moves: [], clock: clock(2) });
  teacher.send({ t: 'moves', moves: ['second'], clock: clock(3) });
  await early.last('clock', (message) => message.clock.until === 3);
  const late = await room.join();
  await late.last('clock');
  expect(late.heard.filter(({ t }) => ['run', 'experiment', 'moves', 'clock'].includes(t))).toEqual([
    { t: 'experiment', run: 2, play: 'the source' },
    { t: 'moves', moves: ['first'] },
    { t: 'moves', moves: ['second'] },
    { t: 'clock', clock: clock(3) },
  ]);
  const reloaded = await room.teacher();
  expect((await reloaded.last('leading')).held?.recording).toMatchObject({ until: 5, inputs: [fault(1)] });
});
