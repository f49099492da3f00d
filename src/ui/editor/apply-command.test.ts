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
