import { gateway } from '../src/cli/gateway/gateway.ts';
import { internet } from '../src/infrastructure/internet/internet.ts';
import { cloudLoadBalancer } from '../src/infrastructure/cloud/cloud-load-balancer.ts';
import { cloud } from '../src/infrastructure/cloud/cloud.ts';
import { csiController } from '../src/addons/csi-controller/csi-controller.ts';
import { registry } from '../src/infrastructure/registry/registry.ts';
import { serveWorker } from '../src/sim/worker-main.ts';

/** Programs outside the cluster. */
serveWorker({
  cloud,
  'cloud-load-balancer': cloudLoadBalancer,
  'csi-controller': csiController,
  door: gateway,
  internet,
  registry,
});
