import { totalOf } from '../../observe/model/fold-traffic.ts';
import type { World } from '../../observe/model/world.ts';
import { recentCounts } from '../../observe/selectors/load.ts';

/** What fits below an arrow. */
const MAX_LENGTH = 14;
const PARTS = /^\w+:\/\/([^/]*)(.*)$/;

/** `/checkout`, `blog.example` or `2 of 4 URLs`, if only some of the visitors' URLs have trouble. The browser may well be showing another one. */
export function failingUrlsOf(world: World): string | undefined {
  const visited = [...world.visits.keys()].flatMap((url) => {
    const counts = recentCounts(world, url);
    const [, host = '', path = ''] = PARTS.exec(url) ?? [];
    return totalOf(counts) === 0 ? [] : { host, path: path || '/', isHarmed: counts.served < totalOf(counts) };
  });
  const harmed = visited.filter(({ isHarmed }) => isHarmed);
  const [first] = harmed;
  if (first === undefined || harmed.length === visited.length) return undefined;
  const isOneSite = visited.every(({ host }) => host === first.host);
  const name = isOneSite ? first.path : first.host + first.path.replace(/^\/$/, '');
  return harmed.length === 1 && name.length <= MAX_LENGTH ? name : `${harmed.length} of ${visited.length} URLs`;
}
