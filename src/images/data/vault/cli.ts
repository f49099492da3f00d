// The client `vault`. Models command/ of hashicorp/vault.
import { readAll } from '../../../unix/pipe.ts';
import type { Command } from '../../../unix/task.ts';
import { Client, dataOf, duration, Failure, sorted, table, tokenFile, type Values } from './client.ts';
import { kv, list } from './kv.ts';
import { operator, status } from './operator.ts';

const SIGNED_IN = `Success! You are now authenticated. The token information displayed below
is already stored in the token helper. You do NOT need to run "vault login"
again. Future Vault requests will automatically use this token.

`;

const tokenRows = (auth: Values): Values => ({
  token: auth['client_token'],
  token_accessor: auth['accessor'],
  token_duration: auth['lease_duration'] === 0 ? '∞' : duration(Number(auth['lease_duration'])),
  token_renewable: auth['renewable'],
  token_policies: auth['policies'],
  identity_policies: [],
  policies: auth['policies'],
});

async function login(client: Client): Promise<number> {
  const { task, words } = client;
  const method = client.option('method') ?? 'token';
  let auth: Values;
  if (method === 'token') {
    let [, token] = words;
    if (token === undefined) {
      await task.print('Token (will be hidden): ');
      token = ((await task.wait(task.stdin.readLine())) ?? '').trim();
      await task.print('\n');
    }
    const old = task.vars.get('VAULT_TOKEN');
    task.vars.set('VAULT_TOKEN', token);
    const reply = await client.request(
      'GET',
      'auth/token/lookup-self',
      undefined,
      'Error authenticating: error looking up token',
    );
    if (old === undefined) task.vars.delete('VAULT_TOKEN');
    const { accessor, policies, ttl } = JSON.parse(reply.body).data;
    auth = { client_token: token, accessor, policies, lease_duration: ttl, renewable: ttl > 0 };
  } else {
    const data = await dataOf(client, words.slice(1));
    const user = data['username'] === undefined ? '' : `/${String(data['username'])}`;
    auth = JSON.parse(
      (await client.request('PUT', `auth/${method}/login${user}`, data, 'Error authenticating')).body,
    ).auth;
  }
  task.fs.write(tokenFile(task), String(auth['client_token']));
  if (client.option('format') === undefined && client.option('field') === undefined) await task.print(SIGNED_IN);
  await client.show(tokenRows(auth), { auth });
  return 0;
}

/** `vault secrets …` and `vault auth …` */
async function mounts(client: Client): Promise<number> {
  const { task, words } = client;
  const [group = '', action = '', name = ''] = words;
  const isAuth = group === 'auth';
  const api = isAuth ? 'sys/auth' : 'sys/mounts';
  const kind = isAuth ? `${name} auth method` : `the ${name} secrets engine`;
  if (action === 'enable') {
    const path = client.option('path') ?? name.replace(/-v[12]$/, '');
    const version = client.option('version');
    const body = { type: name, ...(version === undefined ? {} : { options: { version } }) };
    await client.request('POST', `${api}/${path}`, body, isAuth ? `Error enabling ${name} auth` : 'Error enabling');
    await task.print(`Success! Enabled ${kind} at: ${path}/\n`);
    return 0;
  }
  if (action === 'disable') {
    await client.request('DELETE', `${api}/${name.replace(/\/$/, '')}`);
    const what = isAuth ? 'the auth method' : 'the secrets engine';
    await task.print(`Success! Disabled ${what} (if it existed) at: ${name.replace(/\/$/, '')}/\n`);
    return 0;
  }
  const found: Readonly<Record<string, { type: string }>> = JSON.parse((await client.request('GET', api)).body).data;
  const rows = Object.entries(found).map(([path, { type }]) => [path, type] as const);
  await task.print(
    table(
      rows.sort(([a], [b]) => (a < b ? -1 : 1)),
      ['Path', 'Type'],
    ),
  );
  return 0;
}

async function policy(client: Client): Promise<number> {
  const { task, words } = client;
  const [, action = '', name = '', file = ''] = words;
  if (action === 'write') {
    const text = file === '-' ? await readAll(task.stdin) : task.fs.read(task.path(file));
    await client.request('PUT', `sys/policies/acl/${name}`, { policy: text }, 'Error uploading policy');
    await task.print(`Success! Uploaded policy: ${name}\n`);
    return 0;
  }
  if (action === 'read') {
    const reply = await client.request('GET', `sys/policies/acl/${name}`);
    if (reply.status === 404) throw new Failure(`No policy named: ${name}`);
    await task.print(`${JSON.parse(reply.body).data.policy}\n`);
    return 0;
  }
  const { keys }: { keys: readonly string[] } = JSON.parse((await client.request('GET', 'sys/policies/acl')).body).data;
  await task.print(keys.map((key) => `${key}\n`).join(''));
  return 0;
}

async function write(client: Client): Promise<number> {
  const [, path = '', ...pairs] = client.words;
  const reply = await client.request('PUT', path, await dataOf(client, pairs), `Error writing data to ${path}`);
  const found = reply.body === '' ? undefined : JSON.parse(reply.body);
  if (found === undefined) await client.task.print(`Success! Data written to: ${path}\n`);
  else await client.show(found.auth === undefined ? sorted(found.data) : tokenRows(found.auth), found);
  return 0;
}

async function read(client: Client): Promise<number> {
  const [, path = ''] = client.words;
  const reply = await client.request('GET', path, undefined, `Error reading ${path}`);
  if (reply.status === 404) throw new Failure(`No value found at ${path}`);
  const found = JSON.parse(reply.body);
  const lease = found.lease_duration > 0 ? { refresh_interval: duration(found.lease_duration) } : {};
  await client.show({ ...lease, ...sorted(found.data) }, found);
  return 0;
}

async function token(client: Client): Promise<number> {
  const [, action = ''] = client.words;
  const policies = client.option('policy');
  const reply =
    action === 'create'
      ? await client.request(
          'POST',
          'auth/token/create',
          { ...(policies && { policies }), ttl: client.option('ttl') },
          'Error creating token',
        )
      : await client.request('GET', 'auth/token/lookup-self', undefined, 'Error looking up token');
  const found = JSON.parse(reply.body);
  await client.show(found.auth === undefined ? sorted(found.data) : tokenRows(found.auth), found);
  return 0;
}

const COMMANDS: Readonly<Record<string, (client: Client) => Promise<number>>> = {
  auth: mounts,
  delete: async (client) => {
    const [, path = ''] = client.words;
    await client.request('DELETE', path, undefined, `Error deleting ${path}`);
    await client.task.print(`Success! Data deleted (if it existed) at: ${path}\n`);
    return 0;
  },
  kv,
  list: (client) => list(client, client.words[1] ?? ''),
  login,
  operator,
  policy,
  read,
  secrets: mounts,
  status,
  token,
  version: async ({ task }) => {
    await task.print(`Vault v${task.context.version ?? ''}\n`);
    return 0;
  },
  write,
};

export const vaultCommand: Command = async (task) => {
  const client = new Client(task);
  const [name = 'version'] = client.words;
  const run = COMMANDS[name];
  try {
    if (run === undefined) throw new Failure(`Kubarium's vault does not know "vault ${name}"`);
    return await run(client);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    await task.printError(`${error.message}\n`);
    return name === 'status' ? 1 : 2;
  }
};
