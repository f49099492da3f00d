import { Cloud } from '../../api/protocols/cloud.ts';
import { createCloudClient } from '../../client/cloud-client.ts';
import { clientWithConfig } from '../../client/component-client.ts';
import { createCache } from '../../client/controller/cache.ts';
import type { ControllerContext } from '../../client/controller/controller.ts';
import { createEventRecorder } from '../../client/events.ts';
import { createInformers } from '../../client/informers.ts';
import { recordedClient } from '../../client/recorded-client.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import type { Program } from '../../sim/env.ts';
import { attacher } from './attacher.ts';
import { provisioner } from './provisioner.ts';
import { reclaimer } from './reclaimer.ts';
import { resizer } from './resizer.ts';

/** The controllers of the cloud's disk driver. They run on a machine of the cloud, as with a managed Kubernetes service. `argv`: `--kubeconfig`. */
export const csiController: Program = (env) => {
  const flags = parseFlags(argvOf(env.args));
  const connection = clientWithConfig(env, flags.get('kubeconfig'), { userAgent: 'csi-controller' });
  const client = recordedClient(env, connection, 'csi-controller');
  const informers = createInformers(env, client);
  const component = `${Cloud.driver}_${env.host}`;
  const context: ControllerContext = {
    env,
    client,
    informers,
    cache: createCache(informers),
    flags,
    recorder: (name) =>
      createEventRecorder(env, client, { component: name.startsWith('external-') ? name : component }),
  };
  const cloud = createCloudClient(env, 'csi-controller');
  for (const controller of [provisioner(cloud), reclaimer(cloud), attacher(cloud), resizer]) controller.start(context);
  informers.start();
};
