// The text forms of /flagz and /statusz. Models apiserver/pkg/server/flagz and statusz.
import { failure } from '../../../api/status.ts';
import { argvOf, parseFlags } from '../../../lib/flags.ts';
import { sortedStrings } from '../../../lib/order.ts';
import { formatHttpDate, HOUR, MINUTE, SECOND } from '../../../lib/time.ts';
import type { RequestContext } from '../context.ts';
import { respondPlain } from '../respond.ts';
import type { Server } from '../server.ts';

const WARNING =
  'Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.';

export function handleZPage(server: Server, ctx: RequestContext, paths: readonly string[]): void {
  const page = ctx.info.path.slice(1);
  if (!/text\/|\*\/\*/.test(ctx.exchange.request.headers['accept'] || '*/*'))
    throw failure(
      406,
      'NotAcceptable',
      `Kubarium does not simulate structured /${page}. Accept text/plain instead.`,
      {},
    );
  const lines = page === 'flagz' ? flagLines(server) : statusLines(server, paths);
  respondPlain(ctx, 200, `\napiserver ${page}\n${WARNING}\n\n${lines.join('\n')}\n`);
}

function flagLines({ env }: Server): string[] {
  const argv = argvOf(env.args);
  const flags = parseFlags(argv);
  const names = new Set(argv.flatMap((word) => /^--([^=]+)/.exec(word)?.[1] ?? []));
  return [
    'Kubarium lists only the flags on the command line, and not the defaults of the others.',
    ...sortedStrings(names).map((name) => `${name}=${flags.all(name).join(',')}`),
  ];
}

function statusLines({ env, release, started }: Server, paths: readonly string[]): string[] {
  const uptime = env.uptime() - started;
  const [weekday, day, month, year, time] = formatHttpDate(env.now() - uptime).split(/,? /);
  const count = (unit: number): string => String(Math.floor(uptime / unit) % 60).padStart(2, '0');
  return [
    `Started: ${weekday} ${month} ${day?.replace(/^0/, ' ')} ${time} UTC ${year}`,
    `Up: ${Math.floor(uptime / HOUR)} hr ${count(MINUTE)} min ${count(SECOND)} sec`,
    `Go version: ${release.goVersion}`,
    `Binary version: ${release.gitVersion.slice(1)}`,
    `Emulation version: ${release.version}`,
    `Paths: ${paths.filter((path) => /^\/(?!api)\w+$/.test(path)).join(' ')}`,
  ];
}
