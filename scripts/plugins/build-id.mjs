// A Vite plugin that gives src/sim/build.ts its value: a hash of all files that can change the events of a run.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../setup.mjs';

const NOT_ENGINE =
  /^(?:bin|class|explain|gateway|lessons|library|ui|verification)\/|\.test(?:ing)?\.|(?:^|\/)(?:testdata\/|\.)|\.md$/;

export function buildId() {
  return {
    name: 'build-id',
    load: {
      filter: { id: /[\\/]src[\\/]sim[\\/]build\.ts$/ },
      handler: () => `export const BUILD = '${buildIdOf(root)}';`,
    },
  };
}

/** A checkout has the same id on every system, whatever its line endings are. */
export function buildIdOf(folder) {
  const sources = readdirSync(join(folder, 'src'), { recursive: true })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => !NOT_ENGINE.test(path) && statSync(join(folder, 'src', path)).isFile())
    .map((path) => `src/${path}`);
  const hash = createHash('sha256');
  for (const path of ['package-lock.json', ...sources.sort()])
    hash.update(`${path}\n`).update(readFileSync(join(folder, path), 'utf8').replaceAll('\r\n', '\n'));
  return hash.digest('hex').slice(0, 8);
}
