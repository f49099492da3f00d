import type { Server } from 'node:http';
import { resolve } from 'node:path';
import { kubeconfigCommand } from '../../gateway/kubeconfig.ts';
import { listenLocally } from '../../gateway/listen.ts';
import { openPageDoor, type PageDoor } from '../../gateway/page-door.ts';
import { createPageServer } from '../../gateway/page-server.ts';

export const PAGE_FLAGS = ['port', 'kubeconfig'];
const DEFAULT_PORT = 4173;
const MAX_PORT = 65_535;

/** Serves the built page with a door for real clients, and prints the addresses. */
export async function servePage(
  site: string,
  flags: ReadonlyMap<string, string>,
  defaultKubeconfig: (port: number) => string,
): Promise<void> {
  let door: PageDoor | undefined;
  const server = createPageServer(site, () => door);
  const port = await listen(server, flags.get('port') ?? process.env['PORT']);
  const page = `http://127.0.0.1:${port}/`;
  try {
    door = await openPageDoor({ page, kubeconfig: resolve(flags.get('kubeconfig') ?? defaultKubeconfig(port)) });
  } catch (error) {
    console.error(`no door for kubectl: ${error instanceof Error ? error.message : String(error)}`);
  }
  console.log(`Kubarium: ${page}`);
  if (door !== undefined) console.log(`kubectl, while the page is open: ${kubeconfigCommand(door.kubeconfig)}`);
}

/** Takes any free port if the user names none and the default is in use. */
async function listen(server: Server, wanted: string | undefined): Promise<number> {
  if (wanted === undefined) return listenLocally(server, DEFAULT_PORT).catch(() => listenLocally(server, 0));
  if (!/^\d*$/.test(wanted) || Number(wanted) > MAX_PORT)
    throw new Error(`the port must be a whole number up to ${MAX_PORT}: got ${wanted}`);
  return listenLocally(server, Number(wanted));
}
