import { expect, it } from 'vitest';
import { parseLesson } from '../parse.ts';
import { checkLesson } from './check.ts';

const lesson = (body: string): string =>
  `---\ntitle: a\nmachines: controlPlanes=1 workers=1\n---\n${body.replaceAll("'''", '```')}`;

it('plays a lesson that opens the browser and tests what it shows', async () => {
  const { mistakes } = await checkLesson(
    lesson(`'''setup
kubectl create deployment web --image=nginx
kubectl create service nodeport web --tcp=80:80 --node-port=30080
wait ready-pods 1
run 3s
let ip = address worker-1
let first = pods
'''
## Roll out
'''show
browser: http://{{ip}}:30080/ every second
'''
'''do
kubectl set image deployment/web nginx=httpd
'''
'''until
wait browser-text contains "It works" and browser-status = 200
'''
'''expect
browser-repeating and browser-loads nginx >= 15 and browser-loads "It works" = 1
unique browser-revisions = web/1,web/2
first browser-pods = {{first}} and browser-pod != {{first}} and browser-pod contains web-
'''
## Fail
'''do
browser repeat off
browser follow /missing
browser open localhost:8080
'''
'''until
wait browser-error = refused
'''
'''expect
browser-failures = 2 and browser-status = 0 and browser-url = http://localhost:8080/
not browser-pod and not browser-repeating and browser-loads nginx = 0
'''`),
  );
  expect(mistakes).toEqual([]);
});

it.each([
  ["'''setup\nbrowser repeat\n'''\nText", 'expected browser open URL'],
  ["'''setup\nbrowser post /buy apples\n'''\nText", 'expected browser open URL'],
  ["'''show\nbrowser: yes\n'''", 'expected on, off, URL or "URL every second", got "yes"'],
  ["'''show\nbrowser: http://{{ip}}/\n'''", '{{ip}} has no value'],
])('reports the mistake in %j', (body, message) => {
  expect(parseLesson(lesson(body)).mistakes).toEqual([{ line: 6, message: expect.stringContaining(message) }]);
});
