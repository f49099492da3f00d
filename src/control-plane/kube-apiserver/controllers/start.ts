import type { Server } from '../server.ts';
import { ApiError } from '../../../api/status.ts';
import { logText } from '../../../client/klog.ts';
import { MILLISECOND, SECOND } from '../../../lib/time.ts';
import { EtcdFailure } from '../storage/etcd-client.ts';
import { startAvailability } from '../aggregation/availability.ts';
import { localApiServices } from '../bootstrap/api-services.ts';
import { ensureAll, reconcileRoles } from '../bootstrap/ensure.ts';
import { flowControlObjects } from '../bootstrap/flow-control.ts';
import { controllerAccounts, policyObjects } from '../bootstrap/policy.ts';
import { servesGroupVersion } from '../discovery/groups.ts';
import { startCustomResources } from './custom-resources.ts';
import { startCompactor } from './compactor.ts';
import { startIdentityLease } from './identity-lease.ts';
import { startKubernetesService } from './kubernetes-service.ts';
import { repairNodePorts } from './node-port-repair.ts';
import { authenticationConfig, systemObjects, tokenTracking } from './system-objects.ts';

const RETRY = 1 * SECOND;
/** Delays later servers, so that the first one creates the common objects and the others find them. */
const HEAD_START = 150 * MILLISECOND;

/** Starts the server's background tasks. */
export function startControllers(server: Server, isReadyMade: boolean): void {
  const { env, options, startHooks } = server;
  // The server has these parts from its first moment.
  for (const part of [
    'start-apiserver-admission-initializer',
    'generic-apiserver-start-informers',
    'priority-and-fairness-config-consumer',
    'priority-and-fairness-filter',
    'storage-object-count-tracker-hook',
    'start-apiextensions-informers',
    'start-apiextensions-controllers',
    'aggregator-reload-proxy-client-cert',
    'start-kube-aggregator-informers',
    'apiservice-discovery-controller',
    'apiservice-openapi-controller',
    'apiservice-openapiv3-controller',
  ] as const)
    startHooks.done(part);
  env.spawn(async () => {
    const policy = options.authorizationModes.includes('RBAC')
      ? [...policyObjects(isReadyMade, server.release), ...controllerAccounts()]
      : [];
    const isServed = (group: string, version: string): boolean => servesGroupVersion(server, group, version);
    await env.sleep(env.choices.random(`head start ${env.host}`).below(HEAD_START));
    await untilDone(server, () =>
      ensureAll(server, [
        ...policy,
        ...systemObjects(options.serviceClusterIpRange),
        ...flowControlObjects(),
        authenticationConfig(options),
        tokenTracking(env.now()),
        ...localApiServices(isServed),
      ]),
    );
    await untilDone(server, () => reconcileRoles(server));
    startHooks.done('rbac/bootstrap-roles');
    startHooks.done('start-system-namespaces-controller');
    startHooks.done('start-cluster-authentication-info-controller');
    startHooks.done('start-legacy-token-tracking-controller');
    startHooks.done('kube-apiserver-autoregistration');
    startHooks.done('apiservice-registration-controller');
    startHooks.done('apiservice-wait-for-first-sync');
    startHooks.done('scheduling/bootstrap-system-priority-classes');
    const classes = 'all system priority classes are created successfully or already exist.';
    logText(env, 'I', 'storage_scheduling.go:111', classes);
    startHooks.done('priority-and-fairness-config-producer');
    startHooks.done('start-kubernetes-service-cidr-controller');
    startKubernetesService(server);
    startIdentityLease(server);
    startAvailability(server);
    startHooks.done('apiservice-status-local-available-controller');
    startHooks.done('apiservice-status-remote-available-controller');
    await untilDone(server, () => repairNodePorts(server));
    startHooks.done('start-service-ip-repair-controllers');
  });
  startCustomResources(server);
  startCompactor(server);
}

/** Retries until etcd and the API accept the write. */
export async function untilDone(server: Server, action: () => Promise<void>): Promise<void> {
  for (;;) {
    try {
      await action();
      return;
    } catch (error) {
      if (!(error instanceof ApiError) && !(error instanceof EtcdFailure)) throw error;
      await server.env.sleep(RETRY);
    }
  }
}
