// The program `vault server`.
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Exchange, HttpRequest, HttpResponse } from '../../../sim/net/http.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { BUSYBOX_COMMANDS } from '../../linux/busybox.ts';
import { missingInterface } from '../../apps/service.ts';
import { answerSafely, execInPlace, flag, serveBeside, serveUntilStopped } from '../../common/server.ts';
import { refuse } from './api.ts';
import { vaultCommand } from './cli.ts';
import { tokenFile } from './client.ts';
import { Vault, type Settings } from './vault.ts';

const PORT = 8200;
const HEARTBEAT = 2 * SECOND;

/** The text of the files that `-config` names, and of VAULT_LOCAL_CONFIG. */
function configurationOf(task: Task): string {
  const { argv, fs, vars } = task;
  const paths = argv.flatMap((word) => /^-config=(.*)$/.exec(word)?.[1] ?? []).map((path) => task.path(path));
  const files = paths.flatMap((path) =>
    fs.kind(path) === 'directory' ? fs.list(path).map((name) => `${path}/${name}`) : [path],
  );
  return [vars.get('VAULT_LOCAL_CONFIG') ?? '', ...files.map((path) => fs.read(path))].join('\n');
}

/** Reads HCL and JSON alike: `storage "raft" { path = "/vault/data" }`. */
function settingsFrom(task: Task, text: string): Settings {
  const [, storage = 'inmem', block = ''] =
    /"?\b(?:storage|backend)"?\s*:?\s*\{?\s*"(\w+)"\s*:?\s*\{([^}]*)/.exec(text) ?? [];
  const folder = /"?path"?\s*[=:]\s*"([^"]+)"/.exec(block)?.[1];
  const cluster = task.vars.get('VAULT_CLUSTER_ADDR') ?? `https://${task.env.ip}:8201`;
  return {
    storage,
    ...(folder === undefined || storage === 'inmem' ? {} : { folder }),
    node: task.vars.get('VAULT_RAFT_NODE_ID') ?? task.context.hostname,
    address: cluster.replace(/^https?:\/\//, ''),
  };
}

const BROKEN = refuse(500, 'internal error');

const respond =
  (task: Task, handle: (request: HttpRequest) => Promise<HttpResponse>) =>
  (exchange: Exchange): void =>
    task.env.spawn(async () => {
      const { request } = exchange;
      const { status, body, headers } = await answerSafely(task, request, () => handle(request), BROKEN);
      exchange.respond(status, body, headers);
    });

const server: Command = async (task) => {
  const isDev = task.argv.some((word) => /^-dev(?:$|-)/.test(word));
  const text = configurationOf(task);
  if (!isDev && text.trim() === '') {
    await task.printError('Must specify at least one config path using -config\n');
    return 1;
  }
  const settings = settingsFrom(task, isDev ? '' : text);
  const vault = new Vault(task, settings);
  const rows = {
    'Api Address': `http://0.0.0.0:${PORT}`,
    Cgo: 'disabled',
    Storage: settings.storage,
    Version: `Vault v${task.context.version ?? ''}`,
  };
  const lines = Object.entries(rows).map(([name, value]) => `${name.padStart(27)}: ${value}\n`);
  await task.print(
    `==> Vault server configuration:\n\n${lines.join('')}\n==> Vault server started! Log data will stream in below:\n\n`,
  );
  if (isDev) {
    const wanted = flag(task, 'dev-root-token-id', task.vars.get('VAULT_DEV_ROOT_TOKEN_ID') ?? '');
    const { keys, token } = await vault.initialize(1, 1, wanted || `hvs.${task.env.random.hex(24)}`);
    vault.unseal(keys[0] ?? '');
    task.fs.write(tokenFile(task), token);
    await task.print(
      `WARNING! dev mode is enabled! In this mode, Vault runs entirely in-memory\nand starts unsealed with a single unseal key. The root token is already\nauthenticated to the CLI, so you can immediately begin using Vault.\n\nUnseal Key: ${keys[0] ?? ''}\nRoot Token: ${token}\n`,
    );
  }
  if (settings.storage === 'raft') {
    const leaders = [...text.matchAll(/"?leader_api_addr"?\s*[=:]\s*"([^"]+)"/g)].map(([, url = '']) => url);
    task.env.spawn(async () => {
      for (;;) {
        for (const url of vault.initialized ? [] : leaders) if (await vault.join(url)) break;
        await vault.elect();
        await task.sleep(HEARTBEAT);
      }
    });
    serveBeside(
      task,
      PORT + 1,
      respond(task, (request) => vault.answerPeer(request)),
    );
  }
  const page = missingInterface('Vault');
  return serveUntilStopped(
    task,
    PORT,
    respond(task, async (request) =>
      request.path.startsWith('/v1/')
        ? vault.answer(request)
        : { status: 200, headers: { 'content-type': page.type ?? '' }, body: page.text },
    ),
    () => task.print('==> Vault shutdown triggered\n'),
  );
};

const vault: Command = (task) => (task.argv[1] === 'server' ? server(task) : vaultCommand(task));

/** Arguments may start with a flag, with a command of vault, or with another program. */
const entry: Command = (task) => {
  const [, first = 'server', ...others] = task.argv;
  const isOther = first === 'vault' || task.context.commands[first] !== undefined;
  const argv = isOther
    ? [first, ...others]
    : first.startsWith('-')
      ? ['vault', 'server', first, ...others]
      : ['vault', first, ...others];
  return execInPlace(task, argv);
};

export const content: ImageContent = {
  account: 'vault:100',
  commands: {
    ...BUSYBOX_COMMANDS,
    'docker-entrypoint.sh': entry,
    '/usr/local/bin/docker-entrypoint.sh': entry,
    '/bin/vault': vault,
    vault,
  },
};
