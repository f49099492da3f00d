import { expect, test } from 'vitest';
import type { AnsweringPod } from '../../observe/model/answering-pod.ts';
import type { RecentLoad } from '../../observe/selectors/browser.ts';
import { cellText, newsOf, shortPodName, shortUrl } from './words.ts';

const POD: AnsweringPod = {
  name: 'shop-6c9f7d-rssn7',
  uid: 'a',
  key: '',
  host: 'worker-2',
  owner: 'shop',
  revision: 1,
  template: 'shop-1',
  colour: 1,
  isProxy: false,
};

/** Loads of Every second. A digit is a revision's response, and `x` a refused connection. */
function loadsOf(strip: string): RecentLoad[] {
  return [...strip].map((cell, i) => ({
    load: i + 1,
    url: '',
    method: 'GET',
    by: 'repeat',
    startedAt: 0,
    at: 0,
    took: 22_000,
    request: '',
    page: '',
    ...(cell === 'x'
      ? { status: undefined, failure: { kind: 'failure', reason: 'refused' }, pod: undefined, label: '' }
      : { status: 200, failure: undefined, pod: { ...POD, revision: Number(cell) }, label: cell }),
  }));
}

test('screen readers hear the changes of Every second, but not each load', () => {
  const loads = loadsOf('1112122x2x222222');
  const heard = loads.flatMap(({ load }) => newsOf(loads.slice(0, load), load - 1, '') ?? []);
  expect(heard).toEqual([
    '200 in 22 ms from shop-6c9f7d-rssn7 on worker-2, revision 1',
    '200 in 22 ms from shop-6c9f7d-rssn7 on worker-2, revision 2',
    'Refused after 22 ms',
    'The last 5 loads succeeded.',
  ]);
});

test("screen readers hear a user's load once, with the page's title", () => {
  const loads = loadsOf('11').map((load) => ({ ...load, by: 'user' as const }));
  expect(newsOf(loads, 1, 'The Shop')).toMatch(/^The Shop\. 200 in 22 ms/);
  expect(newsOf(loads, 2, 'The Shop')).toBeUndefined();
});

test('a cell tells errors apart without its colour', () => {
  const cells = [200, 404, 503].flatMap((status) => loadsOf('2').map((load) => cellText({ ...load, status })));
  expect([...cells, ...loadsOf('x').map(cellText)]).toEqual(['2', '!', '×', '×']);
});

test('short forms keep what tells addresses and Pods apart', () => {
  const urls = ['http://a.example/', 'https://a.example/', 'http://a.example/b/', 'http://a.example/?to=http://b/'];
  expect(urls.map(shortUrl)).toEqual(['a.example', 'https://a.example', 'a.example/b/', 'a.example/?to=http://b/']);
  const pods = [POD, { ...POD, name: 'redis-0', owner: 'redis' }, { ...POD, name: 'my-nginx', owner: 'my-nginx' }];
  expect(pods.map(shortPodName)).toEqual(['rssn7', 'redis-0', 'my-nginx']);
});
