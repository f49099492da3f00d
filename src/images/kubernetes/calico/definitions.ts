// CRDs that Calico's programs create for themselves. Unlike the published ones, they have no schema.
import type { Client } from '../../../client/client.ts';
import { CALICO_GROUP, createIfMissing, customResource } from '../../../client/pod-network/calico-ipam.ts';
import type { Resource } from '../../../client/resources.ts';
import { untilSignalled } from '../../common/server.ts';
import { fatal, program } from './program.ts';

export const OPERATOR_GROUP = 'operator.tigera.io';
const Definitions = customResource('apiextensions.k8s.io', 'CustomResourceDefinition');

const inGroup = (group: string, kinds: string): Resource[] =>
  kinds.split(' ').map((kind) => customResource(group, kind));

/** Users can store these kinds, and get a warning that they have no effect (api/calico-warnings.ts). */
const INERT_KINDS =
  'BGPConfiguration BGPFilter BGPPeer GlobalNetworkPolicy GlobalNetworkSet HostEndpoint NetworkPolicy NetworkSet StagedGlobalNetworkPolicy StagedKubernetesNetworkPolicy StagedNetworkPolicy Tier';

export const MANAGED_KINDS = [
  ...inGroup(OPERATOR_GROUP, 'APIServer Goldmane Installation TigeraStatus Whisker'),
  ...inGroup(CALICO_GROUP, `BlockAffinity FelixConfiguration IPPool ${INERT_KINDS}`),
];

const conditionPath = (type: string, field: string): string => `.status.conditions[?(@.type=='${type}')].${field}`;
const STATUS_COLUMNS = [
  ...['Available', 'Progressing', 'Degraded'].map((name) => ({
    name,
    type: 'string',
    jsonPath: conditionPath(name, 'status'),
  })),
  { name: 'Since', type: 'date', jsonPath: conditionPath('Available', 'lastTransitionTime') },
];

/** `warning`: the API server adds it to every response about these kinds. */
export async function defineKinds(client: Client, resources: readonly Resource[], warning?: string): Promise<void> {
  for (const { group, version, kind, plural, namespaced } of resources) {
    const served = {
      name: version,
      served: true,
      storage: true,
      schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      subresources: { status: {} },
      ...(warning === undefined ? {} : { deprecated: true, deprecationWarning: warning }),
      ...(kind === 'TigeraStatus' ? { additionalPrinterColumns: STATUS_COLUMNS } : {}),
    };
    const spec = { group, names: { kind, plural }, scope: namespaced ? 'Namespaced' : 'Cluster', versions: [served] };
    await createIfMissing(client, Definitions, { metadata: { name: `${plural}.${group}` }, spec });
  }
}

/** The real API server shows the stored objects of these kinds, which the model doesn't. */
const DETACHED_KINDS =
  'BlockAffinity CalicoNodeStatus ClusterInformation FelixConfiguration IPAMConfiguration IPPool IPReservation KubeControllersConfiguration';
const DETACHED = `This kind of projectcalico.org/v3 lists none of Calico's objects and has no effect, because Kubarium does not simulate Calico's API server. For an IPPool, use ${CALICO_GROUP}/v1.`;

/** The real one is an aggregated API server that stores projectcalico.org/v3 objects in the CRDs of crd.projectcalico.org. */
export const apiServer = program('calico-apiserver', async (task, env, client) => {
  const register = (kinds: string, warning?: string): Promise<void> => {
    const resources = inGroup('projectcalico.org', kinds).map((resource) => ({ ...resource, version: 'v3' }));
    return defineKinds(client, resources, warning).catch(fatal('Failed to register projectcalico.org/v3'));
  };
  await register(INERT_KINDS);
  await register(DETACHED_KINDS, DETACHED);
  env.print(
    "Kubarium does not simulate Calico's API server. Policies and BGP settings of projectcalico.org/v3 are stored but have no effect. For an IPPool, use crd.projectcalico.org/v1.\n",
  );
  return untilSignalled(task);
});
