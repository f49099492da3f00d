import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { note, write } from '../observe/queries/trace.testing.ts';
import { SECOND } from '../sim/env.ts';
import { goalsOf } from './goals.ts';
import { Judge } from './judge.ts';
import { parseLesson } from './parse.ts';

const SHOP = `- A Service exists.
  require service/shop
  found: services
  say: There are: {{found}}.
- It has port 80.
  require service/shop .spec.ports[0].port = 80
  say: It has {{found}}.
- A Pod is Ready for 5 s.
  wait ready-pods 1 for 5s within 20s
require not configmap/dodge
say: No \`{{found}}\`.`;

function judgeOf(until, events = [], { now = 10, head = '', before = '' } = {}) {
  const fence = (words, text) => `\`\`\`${words}\n${text}\n\`\`\`\n`;
  const { lesson, mistakes } = parseLesson(
    `---\ntitle: a\n${head}\n---\n${before}${fence('do', 'true')}${fence('until', until)}`,
  );
  if (lesson === undefined) throw new Error(JSON.stringify(mistakes));
  const judge = new Judge(lesson, 1, { at: 2 * SECOND, values: {} });
  for (const event of events) judge.see(event);
  judge.reach(now * SECOND);
  return judge;
}

const shown = (...all) => goalsOf(judgeOf(...all)).map(({ mark, note }) => `${mark} ${note}`.trim());
const service = (at, name, port) => write(at, `services/specs/default/${name}`, { spec: { ports: [{ port }] } });
const pod = (at, status) => write(at, 'pods/default/web', { metadata: {}, status });
const READY = { conditions: [{ type: 'Ready', status: 'True' }] };
const NO_IMAGE = { containerStatuses: [{ image: 'ngnix', state: { waiting: { reason: 'ErrImagePull' } } }] };

describe('the list of goals', () => {
  it('blames nobody before an action', () => {
    expect(shown(SHOP)).toEqual(['next There are: none.', 'later', 'later']);
    expect(shown(`run 1s\n${SHOP}`)).toEqual(['next There are: none.', 'later', 'later']);
  });

  it('says what the cluster has instead', () => {
    expect(shown(SHOP, [service(3, 'shpo', 80)])[0]).toBe('next There are: shpo.');
    expect(shown(SHOP, [service(3, 'shop', 8080)])).toEqual(['met', 'missed It has 8080.', 'later']);
  });

  it('counts down a condition that must last', () =>
    expect(shown(SHOP, [service(3, 'shop', 80), pod(8, READY)])).toEqual(['met', 'met', 'next 3 s to go.']));

  it('counts again after a broken requirement is mended', () => {
    const events = [service(3, 'shop', 80), service(4, 'shop', 81), pod(5, READY), service(19, 'shop', 80)];
    expect(shown(SHOP, events, { now: 20 })).toEqual(['met', 'met', 'next 4 s to go.']);
  });

  it('names a new Pod that cannot start, but not in an exercise', () => {
    const events = [service(3, 'shop', 80), pod(4, NO_IMAGE)];
    expect(shown(SHOP, events)[2]).toBe('missed Pod `web` cannot pull its image `ngnix`.');
    expect(shown(SHOP, events, { head: 'kind: exercise' })[2]).toBe('next');
    expect(shown('wait ready-pods 1', events)).toEqual(['missed Pod `web` cannot pull its image `ngnix`.']);
  });

  it('shows a requirement without words only when it breaks', () =>
    expect(shown(SHOP, [write(3, 'configmaps/default/dodge', {})]).at(-1)).toBe('missed No `dodge`.'));

  it('names the condition of a late goal without words', () => {
    const events = [service(3, 'shop', 80)];
    expect(shown('acted services\nwait count pods = 2 within 20s', events)).toEqual([]);
    expect(shown('acted services\nwait count pods = 2 within 20s', events, { now: 30 })).toEqual([
      'missed Waiting for `count pods = 2`. Current value: `0`.',
    ]);
  });

  it("keeps the learner's text from becoming Markdown", () => {
    const events = [write(3, 'configmaps/default/a', { data: { text: '`[x](https://a.b)' } })];
    expect(shown('- A\nwait configmap/a .data.text = b\nsay: {{found}} `{{found}}`', events)).toEqual([
      'next \\[x\\]\\(https\\:\\/\\/a\\.b\\) `[x](https://a.b)`',
    ]);
  });
});

describe('the judge', () => {
  it('ends a step that has only requirements, and keeps its values then', () => {
    const { results, fill } = judgeOf('- A\nrequire services\nlet all = services', [service(3, 'a', 1)]);
    expect([results[0].doneAt, fill('{{all}}')]).toEqual([3 * SECOND, 'a']);
  });

  it('asks for a speed from its stage to the goal', () => {
    const speedAt = (now) => judgeOf('run 3s\nspeed 0.1\nrun 3s', [], { now }).results[0].speed;
    expect([4, 6, 9].map(speedAt)).toEqual([undefined, 0.1, undefined]);
  });

  it('tells a measured time while the step still waits', () => {
    const before = '```predict when took\nWhen?\nanswer: services\n```\n';
    const [result] = judgeOf('acted pods\nrun 60s', [pod(3, {}), service(5, 'a', 1)], { before }).results;
    expect([result.times, result.doneAt]).toEqual([{ took: 2 * SECOND }, undefined]);
  });

  it('keeps the error of a query, and finds no error in an object without the value', () => {
    const judge = judgeOf('run 60s', [service(3, 'a', 1)]);
    judge.set('app', 'a b(');
    expect([judge.holds('not services .spec.ports[1].port', 0), judge.errors.size]).toEqual([true, 0]);
    expect(judge.holds('not pods -l app={{app}}', 0)).toBe(false);
    expect([...judge.errors.keys()]).toEqual(['not pods -l app={{app}}']);
    judge.set('app', 'a');
    expect(judge.holds('not pods -l app={{app}}', 0)).toBe(true);
  });
});

it('does not ask for the Helm repository after it was added', () => {
  const { lesson } = parseLesson(readFileSync(`${import.meta.dirname}/../lessons/19-helm-releases.md`, 'utf8'));
  const judge = new Judge(lesson ?? expect.fail(), 1, { at: 2 * SECOND, values: {} });
  const line = 'helm repo add kubarium https://charts.kubarium.example';
  judge.see(note(3, { type: 'command.end', session: 1, line, status: 0 }, 'laptop/terminal'));
  const [goal] = goalsOf(judge);
  expect(goal?.note).not.toMatch(/repo/);
  expect(goal).toMatchObject({ mark: 'next', note: expect.stringContaining('helm show') });
});
