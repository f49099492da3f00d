// Copies ConfigMaps and Secrets with a label to files, and tells the program beside it. Models kiwigrid/k8s-sidecar.
import { decodeBase64 } from '../../lib/base64.ts';
import type { ConfigMap, Secret } from '../../api/types.gen.ts';
import { ApiError } from '../../client/client.ts';
import { inClusterClient } from '../../client/component-client.ts';
import { createInformer } from '../../client/create-informer.ts';
import { ConfigMaps, Secrets } from '../../client/resources.ts';
import { formatTime } from '../../lib/time.ts';
import { SECOND } from '../../sim/env.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import { parseUrl } from '../../lib/url.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import type { Command } from '../../unix/task.ts';
import { BUSYBOX_COMMANDS } from '../linux/busybox.ts';
import { askUrl } from '../common/client.ts';
import { componentEnv, untilSignalled } from '../common/server.ts';

type Source = ConfigMap | Secret;

/** The files of an object. Values of Secrets are encoded. */
function filesOf(source: Source): readonly (readonly [string, string])[] {
  const isSecret = 'type' in source;
  return Object.entries(source.data ?? {}).map(([name, value]) => [
    name,
    isSecret ? new TextDecoder().decode(decodeBase64(value)) : value,
  ]);
}

const sidecar: Command = async (task) => {
  const env = componentEnv(task);
  const variable = (name: string, fallback = ''): string => task.vars.get(name) ?? fallback;
  const [label, folder] = [variable('LABEL'), variable('FOLDER')];
  if (label === '' || folder === '') {
    await task.print(`Should have added ${label === '' ? 'LABEL' : 'FOLDER'} as environment variable! Exit\n`);
    return 1;
  }
  const ownFile = '/var/run/secrets/kubernetes.io/serviceaccount/namespace';
  const own = task.fs.kind(ownFile) === 'file' ? task.fs.read(ownFile) : 'default';
  const labelSelector = variable('LABEL_VALUE') === '' ? label : `${label}=${variable('LABEL_VALUE')}`;
  const lists = variable('NAMESPACE', own)
    .split(',')
    .map((namespace) => ({ labelSelector, ...(namespace === 'ALL' ? {} : { namespace }) }));
  const client = inClusterClient(env, { userAgent: 'k8s-sidecar' });
  const resource = variable('RESOURCE', 'configmap');
  const kinds = [...(resource === 'secret' ? [] : [ConfigMaps]), ...(resource === 'configmap' ? [] : [Secrets])];
  const say = (text: string): Promise<void> =>
    task.print(`{"time": "${formatTime(env.now())}", "msg": "${text}", "level": "INFO"}\n`);

  const write = async (source: Source): Promise<void> => {
    const target = `${folder}/${source.metadata.annotations?.[variable('FOLDER_ANNOTATION', 'k8s-sidecar-target-directory')] ?? ''}`;
    if (task.fs.kind(target.replace(/\/$/, '')) === undefined) task.fs.makeDirectory(target.replace(/\/$/, ''));
    for (const [name, text] of filesOf(source)) {
      await say(`Writing ${target.replace(/\/$/, '')}/${name} (ascii)`);
      task.fs.write(`${target.replace(/\/$/, '')}/${name}`, text);
    }
    const url = parseUrl(variable('REQ_URL'));
    if (url !== undefined) await askUrl(task, url, { method: variable('REQ_METHOD', 'GET') }, 10 * SECOND);
  };

  const sources = kinds.flatMap((kind) => lists.map((options) => ({ kind, options })));
  if (variable('METHOD') === 'LIST') {
    try {
      for (const { kind, options } of sources)
        for (const source of (await client.list<Source>(kind, options)).items) await write(source);
      return 0;
    } catch (error) {
      if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
      await task.printError(`${error.message}\n`);
      return 1;
    }
  }
  for (const { kind, options } of sources) {
    const informer = createInformer<Source>(env, client, kind, options);
    informer.onChange((source) => {
      if (source !== undefined) env.spawn(() => write(source));
    });
    informer.start();
  }
  return untilSignalled(task);
};

export const content: ImageContent = { commands: { ...BUSYBOX_COMMANDS, python: sidecar, '/app/sidecar.py': sidecar } };
