// `vault status` and `vault operator …`
import { Failure, type Client, type Values } from './client.ts';

export async function status(client: Client): Promise<number> {
  const reply = await client.request('GET', 'sys/seal-status', undefined, 'Error checking seal status');
  await showStatus(client, JSON.parse(reply.body));
  return JSON.parse(reply.body).sealed === true ? 2 : 0;
}

async function showStatus(client: Client, found: Values): Promise<void> {
  const isHa = found['ha_enabled'] === true;
  const isRaft = found['storage_type'] === 'raft';
  const rows: Record<string, unknown> = {
    'Seal Type': found['type'],
    Initialized: found['initialized'],
    Sealed: found['sealed'],
    'Total Shares': found['n'],
    Threshold: found['t'],
    ...(found['sealed'] === true
      ? { 'Unseal Progress': `${String(found['progress'])}/${String(found['t'])}`, 'Unseal Nonce': found['nonce'] }
      : {}),
    Version: found['version'],
    'Build Date': found['build_date'],
    'Storage Type': found['storage_type'],
    ...(found['cluster_name'] === undefined
      ? {}
      : { 'Cluster Name': found['cluster_name'], 'Cluster ID': found['cluster_id'] }),
    'HA Enabled': isHa,
  };
  if (isHa && found['sealed'] !== true) {
    const leader = String(found['leader_address']);
    rows['HA Cluster'] = leader === '' ? 'n/a' : `https://${leader}`;
    rows['HA Mode'] = found['is_self'] === true ? 'active' : 'standby';
    if (found['is_self'] !== true)
      rows['Active Node Address'] = leader === '' ? '<none>' : `http://${leader.replace(/:\d+$/, ':8200')}`;
    if (isRaft) for (const name of ['Raft Committed Index', 'Raft Applied Index']) rows[name] = found['raft_index'];
  }
  await client.show(rows, found);
}

export async function operator(client: Client): Promise<number> {
  const { task, words } = client;
  const [, action = '', ...rest] = words;
  if (action === 'init') {
    const [shares, threshold] = [Number(client.option('key-shares') ?? 5), Number(client.option('key-threshold') ?? 3)];
    if (client.option('status') !== undefined) {
      const { initialized } = JSON.parse((await client.request('GET', 'sys/init')).body);
      await task.print(initialized === true ? 'Vault is initialized\n' : 'Vault is not initialized\n');
      return initialized === true ? 0 : 2;
    }
    const reply = await client.request(
      'PUT',
      'sys/init',
      { secret_shares: shares, secret_threshold: threshold },
      'Error initializing',
    );
    const {
      keys,
      keys_base64: encoded,
      root_token: token,
    }: { keys: string[]; keys_base64: string[]; root_token: string } = JSON.parse(reply.body);
    if (client.option('format') === 'json') {
      const recovery = {
        recovery_keys_b64: [],
        recovery_keys_hex: [],
        recovery_keys_shares: 0,
        recovery_keys_threshold: 0,
      };
      await client.show(
        {},
        {
          unseal_keys_b64: encoded,
          unseal_keys_hex: keys,
          unseal_shares: shares,
          unseal_threshold: threshold,
          ...recovery,
          root_token: token,
        },
      );
      return 0;
    }
    const lines = encoded.map((key, index) => `Unseal Key ${index + 1}: ${key}\n`);
    await task.print(`${lines.join('')}\nInitial Root Token: ${token}\n\n${AFTER_INIT(shares, threshold)}`);
    return 0;
  }
  if (action === 'unseal') {
    let [key] = rest;
    if (key === undefined) {
      await task.print('Unseal Key (will be hidden): ');
      key = ((await task.wait(task.stdin.readLine())) ?? '').trim();
      await task.print('\n');
    }
    const reply = await client.request('PUT', 'sys/unseal', { key }, 'Error unsealing');
    await showStatus(client, JSON.parse(reply.body));
    return 0;
  }
  if (action === 'seal') {
    await client.request('PUT', 'sys/seal', undefined, 'Error sealing');
    await task.print('Success! Vault is sealed.\n');
    return 0;
  }
  if (action === 'raft' && rest[0] === 'join') {
    const reply = await client.request(
      'POST',
      'sys/storage/raft/join',
      { leader_api_addr: rest[1] },
      'Error joining the node to the Raft cluster',
    );
    await client.show({ Joined: JSON.parse(reply.body).joined });
    return 0;
  }
  if (action === 'raft' && rest[0] === 'list-peers') {
    const reply = await client.request(
      'GET',
      'sys/storage/raft/configuration',
      undefined,
      'Error reading the raft cluster configuration',
    );
    const servers: readonly { node_id: string; address: string; leader: boolean }[] = JSON.parse(reply.body).data.config
      .servers;
    const rows = [
      ['Node', 'Address', 'State', 'Voter'],
      ['----', '-------', '-----', '-----'],
      ...servers.map((each) => [each.node_id, each.address, each.leader ? 'leader' : 'follower', 'true']),
    ];
    const widths = [0, 1, 2].map((column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)) + 4);
    await task.print(
      rows.map((row) => `${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('')}\n`).join(''),
    );
    return 0;
  }
  throw new Failure(`Kubarium's vault does not know "vault operator ${action}"`);
}

const AFTER_INIT = (
  shares: number,
  threshold: number,
): string => `Vault initialized with ${shares} key shares and a key threshold of ${threshold}. Please securely
distribute the key shares printed above. When the Vault is re-sealed,
restarted, or stopped, you must supply at least ${threshold} of these keys to unseal it
before it can start servicing requests.

Vault does not store the generated root key. Without at least ${threshold} keys to
reconstruct the root key, Vault will remain permanently sealed!

It is possible to generate new unseal keys, provided you have a quorum of
existing unseal keys shares. See "vault operator rekey" for more information.
`;
