// Renders a chart in a new process, so that our code starts as cold as real Helm does.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { realClients } from '../test/real-clients.mjs';
import { programIn, readJson } from './child.mjs';

const PROGRAM = 'scripts/bench/helm-render.mjs';

export function helm(tree) {
  if (!existsSync(join(tree, PROGRAM))) throw new Error('this commit has no Helm');
  const realHelm = realClients()?.helm;
  if (realHelm === undefined) throw new Error('set KUBECTL and HELM to the paths of the real programs');
  return readJson(process.execPath, programIn(tree, PROGRAM, realHelm), { cwd: tree });
}
