// `vault kv …` and `vault list`
import { dataOf, Failure, heading, sorted, table, type Client, type Values } from './client.ts';

export async function kv(client: Client): Promise<number> {
  const { task, words } = client;
  const [, action = '', name = '', ...pairs] = words;
  const wanted = [client.option('mount'), name].filter(Boolean).join('/').replace(/\/$/, '');
  const preflight = await client.request('GET', `sys/internal/ui/mounts/${wanted}`);
  const mount: { path: string; options?: { version?: string } } = JSON.parse(preflight.body).data;
  const isVersioned = mount.options?.version === '2';
  const key = `${wanted}/`.slice(mount.path.length).replace(/\/$/, '');
  const pathOf = (kind: string): string => `${mount.path}${isVersioned ? `${kind}/` : ''}${key}`;
  const path = pathOf('data');
  const about = (rows: Values): string =>
    `${heading('Secret Path', path.length)}\n${path}\n\n======= Metadata =======\n${table(Object.entries(rows))}`;
  switch (action) {
    case 'put':
    case 'patch': {
      const data = await dataOf(client, pairs);
      if (Object.keys(data).length === 0) throw new Failure('Must supply data');
      const old = action === 'patch' ? JSON.parse((await client.request('GET', path)).body).data.data : {};
      const reply = await client.request(
        'PUT',
        path,
        isVersioned ? { data: { ...old, ...data } } : data,
        `Error writing data to ${path}`,
      );
      if (isVersioned)
        await (client.option('format') === 'json'
          ? client.show({}, JSON.parse(reply.body))
          : task.print(about(JSON.parse(reply.body).data)));
      else await task.print(`Success! Data written to: ${path}\n`);
      return 0;
    }
    case 'get': {
      const reply = await client.request('GET', path, undefined, `Error reading ${path}`);
      const found = reply.status === 404 ? undefined : JSON.parse(reply.body);
      if (found === undefined) throw new Failure(`No value found at ${path}`);
      const data: Values = sorted(isVersioned ? found.data.data : found.data);
      if (client.option('format') !== undefined || client.option('field') !== undefined) await client.show(data, found);
      else if (isVersioned) {
        const width = Math.max(3, ...Object.keys(data).map((one) => one.length)) + 9;
        await task.print(`${about(found.data.metadata)}\n${heading('Data', width)}\n${table(Object.entries(data))}`);
      } else await task.print(`${heading('Data', 14)}\n${table(Object.entries(data))}`);
      return 0;
    }
    case 'list':
      return list(client, pathOf('metadata'));
    case 'delete':
      await client.request('DELETE', path, undefined, `Error deleting ${path}`);
      await task.print(`Success! Data deleted (if it existed) at: ${path}\n`);
      return 0;
    default:
      throw new Failure(`Kubarium's vault does not know "vault kv ${action}"`);
  }
}

export async function list(client: Client, path: string): Promise<number> {
  const reply = await client.request('LIST', path, undefined, `Error listing ${path}`);
  if (reply.status === 404) throw new Failure(`No value found at ${path}`);
  const { keys }: { keys: readonly string[] } = JSON.parse(reply.body).data;
  if (client.option('format') === 'json') await client.show({}, keys);
  else await client.task.print(`Keys\n----\n${keys.join('\n')}\n`);
  return 0;
}
