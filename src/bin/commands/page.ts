import type { Server } from 'node:http';
import { dirname, join, resolve } from 'node:path';
import { sharedRuns } from '../../class/relay/shared-runs.ts';
import { newSecret } from '../../gateway/guard.ts';
import { kubeconfigCommand } from '../../gateway/kubeconfig.ts';
import { listenLocally } from '../../gateway/listen.ts';
import { addressWithToken, openPageGateway, type PageGateway } from '../../gateway/page-gateway.ts';
import { createPageServer, type PageExtras } from '../../gateway/page-server.ts';
import { UsageError, type Syntax } from '../../lib/node-arguments.ts';
import { parsePort } from '../command.ts';
import { startClass } from './class.ts';

const CLASS_FLAGS = ['class-address', 'class-port', 'class-name'];
export const PAGE_SYNTAX: Syntax = { flags: ['port', 'kubeconfig', ...CLASS_FLAGS], switches: ['class'], operands: [] };
const DEFAULT_PORT = 4173;

/** Serves the built page with a gateway for real clients, and prints the addresses. */
export async function servePage(
  site: string,
  flags: ReadonlyMap<string, string>,
  defaultKubeconfig: (port: number) => string,
): Promise<void> {
  const stray = flags.has('class') ? undefined : CLASS_FLAGS.find((name) => flags.has(name));
  if (stray !== undefined) throw new UsageError(`--${stray} needs --class`);
  const started = flags.has('class') ? await startClass(site, flags) : undefined;
  let gateway: PageGateway | undefined;
  let extras: PageExtras | undefined;
  const server = createPageServer(site, () => extras);
  const port = await listen(server, flags.get('port') ?? process.env['PORT']);
  const page = `http://127.0.0.1:${port}/`;
  const token = newSecret();
  const isShared = sharedRuns(join(dirname(defaultKubeconfig(port)), 'class-runs'), started !== undefined);
  try {
    gateway = await openPageGateway({
      page,
      token,
      kubeconfig: resolve(flags.get('kubeconfig') ?? defaultKubeconfig(port)),
      isShared,
    });
    extras = started?.server.forTeacher(gateway) ?? gateway;
  } catch (error) {
    // The page leads a class with the gateway's token.
    if (started !== undefined) throw error;
    console.error(`could not start the kubectl gateway: ${error instanceof Error ? error.message : String(error)}`);
  }
  console.log(`Kubarium: ${gateway === undefined ? page : addressWithToken(page, token)}`);
  if (gateway !== undefined) console.log(`kubectl, while the page is open: ${kubeconfigCommand(gateway.kubeconfig)}`);
  if (started !== undefined) console.log(started.text);
}

/** Takes any free port if the user names none and the default is in use. */
async function listen(server: Server, wanted: string | undefined): Promise<number> {
  if (wanted === undefined) return listenLocally(server, DEFAULT_PORT).catch(() => listenLocally(server, 0));
  return listenLocally(server, parsePort(wanted));
}
