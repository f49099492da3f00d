import { expect, it } from 'vitest';
import { LATEST_VERSION } from '../../api/releases.ts';
import { samplesFor } from '../../cli/terminal/samples/index.ts';
import { applyCommand } from './apply-command.ts';

const files = new Map(
  Object.entries({
    ...samplesFor(LATEST_VERSION),
    'kustomization.yaml': 'resources:\n- ./a.yaml # not b.yaml\n',
    'short/kustomization.yml': 'patches: [{path: patch.yaml}]',
    'long/Kustomization': 'resources: [a.yaml]',
  }),
);

it.each([
  ['web.yaml', 'kubectl apply -f web.yaml'],
  ['operator/operator.js', 'kubectl apply -k operator'],
  ['operator/rbac.yaml', 'kubectl apply -k operator'],
  ['operator/kustomization.yaml', 'kubectl apply -k operator'],
  ['operator/blog.yaml', 'kubectl apply -f operator/blog.yaml'],
  ['a.yaml', 'kubectl apply -k .'],
  ['b.yaml', 'kubectl apply -f b.yaml'],
  ['short/kustomization.yml', 'kubectl apply -k short'],
  ['short/patch.yaml', 'kubectl apply -k short'],
  ['long/a.yaml', 'kubectl apply -k long'],
  ['image.yaml', 'docker push image.yaml'],
  ['server.js', undefined],
  ['app/Dockerfile', undefined],
])('applies %s with %s', (path, command) => expect(applyCommand(path, files)).toBe(command));

it.each([
  ['index.html', '<p>kind: Pod</p>', false],
  ['logo.png', '\udc89PNG\r\n\0', false],
  ['README.md', '# Notes\n\nTry this:\napiVersion: v1\nkind: Pod\n', false],
  ['kind.yaml', 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n', false],
  ['k3d.yaml', 'apiVersion: k3d.io/v1alpha5\nkind: Simple\n', false],
  ['kubeadm.yaml', 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n', false],
  ['jane.yaml', 'apiVersion: v1\nkind: Config\n', false],
  ['compose.yaml', 'services:\n  web: {image: nginx}\n', false],
  ['package.json', '{"name": "shop"}', false],
  ['pod.json', '{"apiVersion": "v1", "kind": "Pod"}', true],
  ['pod.txt', '# A Pod\n---\napiVersion: v1\nkind: Pod\n', true],
  ['new.yaml', '', true],
  ['unfinished.yml', 'metadata:\n  name: a\n', true],
  ['map.yaml', 'apiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n    apiVersion: kubeadm.k8s.io/v1beta4\n', true],
])('offers Apply for %s with %j: %s', (path, text, isOffered) => {
  expect(applyCommand(path, new Map(), text) !== undefined).toBe(isOffered);
});
