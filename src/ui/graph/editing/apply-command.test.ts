import { expect, it } from 'vitest';
import { samples } from '../../../cli/terminal/samples/index.ts';
import { applyCommand } from './apply-command.ts';

const files = new Map(Object.entries({ ...samples, 'kustomization.yaml': 'resources:\n- ./a.yaml # not b.yaml\n' }));

it.each([
  ['web.yaml', 'kubectl apply -f web.yaml'],
  ['operator/operator.js', 'kubectl apply -k operator'],
  ['operator/rbac.yaml', 'kubectl apply -k operator'],
  ['operator/kustomization.yaml', 'kubectl apply -k operator'],
  ['operator/blog.yaml', 'kubectl apply -f operator/blog.yaml'],
  ['a.yaml', 'kubectl apply -k .'],
  ['b.yaml', 'kubectl apply -f b.yaml'],
  ['server.js', undefined],
])('applies %s with %s', (path, command) => expect(applyCommand(path, files)).toBe(command));
