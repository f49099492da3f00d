import { formatLabels } from '../../../api/table.ts';
import { stringMap } from '../../kubectl/object.ts';
import { JSON_TYPE, TABLE_TYPE, type Obj } from '../../kubectl/server.ts';
import { TablePrinter } from '../../kubectl/table.ts';
import type { Command, Context } from '../command.ts';
import { OUTPUT_FLAG, printOutput } from '../output.ts';
import { request } from '../release/client.ts';
import { REVISION_FLAG } from '../release/flags.ts';
import { buildTargets, readLive } from '../release/objects.ts';
import { releaseText } from '../release/print.ts';
import type { Release } from '../release/release.ts';
import { readRelease } from '../release/storage.ts';

const WORKLOADS = ['DaemonSet', 'Deployment', 'Job', 'ReplicaSet', 'StatefulSet'];

export const status: Command = {
  name: 'status',
  short: 'show the state of a release and its objects',
  usage: 'RELEASE_NAME',
  arity: [1, 1],
  flags: [OUTPUT_FLAG, REVISION_FLAG],
  async run(context) {
    const release = await readRelease(context);
    const resources = await readResources(context, release);
    const tables = Object.entries(resources).map(([kind, objects]) => `==> ${kind}\n${tableText(objects)}\n`);
    const data = { ...release, info: { ...release.info, resources }, chart: undefined, labels: undefined };
    printOutput(context, data, releaseText(context, release, { resources: tables.join('') }));
  },
};

/** The release's live objects and their Pods, by version and kind. */
async function readResources(context: Context, release: Release): Promise<Record<string, Obj[]>> {
  const accept = context.flags.string('output') === 'table' ? TABLE_TYPE : JSON_TYPE;
  const resources: Record<string, Obj[]> = {};
  for (const target of await buildTargets(context, release.manifest)) {
    const { resource, namespace, object } = target;
    const live = await readLive(context, target, { accept });
    if (live === undefined) continue;
    (resources[`${resource.version}/${resource.kind}`] ??= []).push(live);
    const selector = stringMap(object, 'spec', 'selector', 'matchLabels');
    if (!WORKLOADS.includes(resource.kind) || Object.keys(selector).length === 0) continue;
    const query = { labelSelector: formatLabels(selector) };
    const pods = await request(context, 'Get', `/api/v1/namespaces/${namespace}/pods`, { accept, query });
    (resources['v1/Pod(related)'] ??= []).push(pods);
  }
  return resources;
}

function tableText(tables: readonly Obj[]): string {
  let text = '';
  const options = { wide: false, noHeaders: false, withNamespace: false, showLabels: false, labelColumns: [] };
  const printer = new TablePrinter((part) => (text += part), options);
  for (const table of tables) printer.print(table);
  printer.flush();
  return text;
}
