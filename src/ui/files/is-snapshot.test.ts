import { expect, it } from 'vitest';
import { emitYaml } from '../../lib/yaml/index.ts';
import { listOf, node, pod } from '../../snapshot/dump.testing.ts';
import { isSnapshot } from './is-snapshot.ts';

const NODE = node('a', 'east-1');
const POD = pod('web', {}, {}, { qosClass: 'Burstable' });

it.each<[string, BlobPart, boolean]>([
  ['cluster.json', listOf(POD, NODE), true],
  ['node.yaml', emitYaml(NODE), true],
  ['powershell.json', Buffer.from(`\ufeff${listOf(NODE).replaceAll('\n', '\r\n')}`, 'utf16le'), true],
  ['late-nodes.json', listOf(POD, { padding: 'x'.repeat(12e6) }, NODE), true],
  ['exported.json', listOf(POD), false],
  ['kwok.yaml', 'kind: Node\nstatus:\n  allocatable:\n    cpu: 32\n', false],
  ['lesson.md', emitYaml(NODE), false],
  ['run.json', `{"format":"kubarium/3","topology":${listOf(NODE)}}`, false],
])('tells whether %s is a snapshot', async (path, content, expected) => {
  expect(await isSnapshot([[path, new Blob([content])]])).toBe(expected);
});
