import { expect, it } from 'vitest';
import { GatewayHost, gatewayInputText } from '../../api/protocols/gateway.ts';
import { draftOf } from '../../course/draft.ts';
import type { InputAction } from '../../sim/session.ts';
import { inputs } from '../session/inputs.ts';
import { importedSecrets, inputsInLesson, mayImportSecrets, secretsInStart } from './imported-secrets.ts';

const SECRET = 'apiVersion: v1\nkind: Secret\nmetadata: { name: db }\nstringData: { word: s3cret-value }\n';
const dropped = (path: string, text: string): InputAction => inputs.file(path, text, true);
const request = (method: string, path: string, body = ''): InputAction => ({
  kind: 'text',
  process: GatewayHost.process,
  text: gatewayInputText({
    t: 'request',
    id: 1,
    conn: 1,
    method,
    path: `/api/v1/namespaces/a/${path}`,
    headers: {},
    body,
  }),
});

it.each<[string, InputAction[], string[]]>([
  ['a dropped Secret', [dropped('a.yaml', SECRET), dropped('b.yaml', 'kind: Pod')], ['a.yaml']],
  [
    'one that was overwritten',
    [dropped('a.yaml', SECRET), dropped('a.yaml', ''), inputs.file('a.yaml', '')],
    ['a.yaml'],
  ],
  ['settings', [dropped('.env', 'A=s3cret-value'), dropped('v.yaml', 'password: s3cret-2')], ['.env', 'v.yaml']],
  [
    'the source of a Secret',
    [dropped('a', 'x'), dropped('b', 'y'), inputs.line(1, 'kubectl create secret generic c --from-file=k=./a')],
    ['a'],
  ],
  [
    'a real client',
    [request('POST', 'secrets?dryRun=All', '{"metadata":{"name":"db"}}'), request('PATCH', 'secrets/tls', '{}')],
    ["a real client's request for db", "a real client's request for tls"],
  ],
  [
    'typed Secrets',
    [inputs.file('a.yaml', SECRET), inputs.line(1, 'kubectl create secret generic a --from-literal=a=b')],
    [],
  ],
  ['other requests', [request('GET', 'secrets'), request('POST', 'configmaps/secrets', '{}')], []],
])('tells imported Secrets from others, also in a lesson made from the run: %s', async (_, given, names) => {
  const timed = given.map((input) => ({ ...input, at: 1 }));
  const lesson = draftOf({ format: 'kubarium/2', seed: 1, epoch: 0, topology: {}, until: 2, hash: '', inputs: timed });
  for (const all of [given, inputsInLesson(lesson)])
    expect((await importedSecrets(all)).map(({ name }) => name)).toEqual(names);
  if (names.length > 0) expect(mayImportSecrets(given)).toBe(true);
});

it('asks about the files that a lab start has now', async () => {
  const names = async (files: Record<string, string>, run: InputAction[], setup = '') =>
    (await secretsInStart({ files: new Map(Object.entries(files)), setup }, run)).map(({ name }) => name);
  expect(await names({ 'moved.yaml': SECRET }, [dropped('a.yaml', SECRET)])).toEqual(['moved.yaml']);
  expect(await names({ 'a.yaml': 'kind: Pod' }, [dropped('a.yaml', SECRET)])).toEqual([]);
  expect(await names({ 'a.yaml': SECRET }, [inputs.file('a.yaml', SECRET)])).toEqual([]);
  expect(await names({ a: 'x' }, [dropped('a', 'x')], 'kubectl create secret generic c --from-file=a')).toEqual(['a']);
});
