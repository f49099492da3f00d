import { Cloud } from '../../api/protocols/cloud.ts';
import { ClusterDefaults, Ports } from '../../api/ports.ts';
import { createCloudClient } from '../../client/cloud-client.ts';
import { checked } from '../../client/command-line/checked.ts';
import { leaderFlags } from '../../client/command-line/leader-flags.ts';
import type { Settings } from '../../client/command-line/settings.ts';
import { runControllerManager } from '../../client/controller/run-manager.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import { cloudNodeController } from './cloud-node-controller.ts';
import { cloudNodeLifecycleController } from './cloud-node-lifecycle-controller.ts';
import { routeController } from './route-controller.ts';
import { serviceLbController } from './service-lb-controller.ts';

export const SETTINGS: Settings = {
  component: 'cloud-controller-manager',
  flags: `${leaderFlags('/etc/kubernetes/cloud-controller-manager.conf')}
    cloud-config:file configure-cloud-routes:bool controllers use-service-account-credentials:bool
    cloud-provider=${Cloud.provider} cluster-name=${ClusterDefaults.clusterName}`,
};

/** Models DefaultInitFuncConstructors of cloud-provider/app. */
export const run = checked(SETTINGS, (env) => {
  const flags = parseFlags(argvOf(env.args));
  const cloud = createCloudClient(env, 'cloud-controller-manager', flags.get('cloud-config'));
  runControllerManager(env, {
    name: 'cloud-controller-manager',
    port: Ports.cloudControllerManager,
    controllers: [
      cloudNodeController(cloud),
      cloudNodeLifecycleController(cloud),
      serviceLbController(cloud),
      ...(flags.bool('configure-cloud-routes', true) ? [routeController(cloud)] : []),
    ],
    accounts: {
      'cloud-node-controller': 'node-controller',
      'cloud-node-lifecycle-controller': 'node-controller',
      'node-route-controller': 'route-controller',
      'service-lb-controller': 'service-controller',
    },
  });
});
