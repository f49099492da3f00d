import { brokenYaml } from './broken.ts';
import { clusterAutoscalerYaml } from './cluster-autoscaler.ts';
import { controllerFiles } from './controllers.ts';
import { crashYaml } from './crash.ts';
import { crdYaml } from './crd.ts';
import { exampleFiles } from './examples.ts';
import { gatewayApiFiles } from './gateway-api/index.ts';
import { guestbookYaml } from './guestbook.ts';
import { imageYaml } from './image.ts';
import { ingressNginxYaml } from './ingress-nginx.ts';
import { monitoringYaml } from './monitoring.ts';
import { redisYaml } from './redis.ts';
import { webYaml } from './web.ts';
import { webhookYaml } from './webhook.ts';

/** Manifests and an image's description that the laptop has in its home directory, by file name. */
export const samples: Readonly<Record<string, string>> = {
  'broken.yaml': brokenYaml,
  'cluster-autoscaler.yaml': clusterAutoscalerYaml,
  ...controllerFiles,
  'crash.yaml': crashYaml,
  'crd.yaml': crdYaml,
  ...exampleFiles,
  ...gatewayApiFiles,
  'guestbook.yaml': guestbookYaml,
  'image.yaml': imageYaml,
  'ingress-nginx.yaml': ingressNginxYaml('baremetal'),
  'ingress-nginx-cloud.yaml': ingressNginxYaml('cloud'),
  'monitoring.yaml': monitoringYaml,
  'redis.yaml': redisYaml,
  'web.yaml': webYaml,
  'webhook.yaml': webhookYaml,
};
