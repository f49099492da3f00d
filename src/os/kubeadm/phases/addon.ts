// Models cmd/kubeadm/app/cmd/phases/init/addons.go.
import type { KubeObject } from '../../../api/types.gen.ts';
import type { RestClient } from '../../../client/contract.ts';
import { ConfigMaps, Deployments } from '../../../client/resources.ts';
import { controlPlaneEndpoint } from '../../../kubeadm/configuration.ts';
import { coreDnsObjects } from '../../../kubeadm/coredns.ts';
import { kubeProxyObjects } from '../../../kubeadm/kube-proxy.ts';
import { kubeProxyRules } from '../../../kubeadm/objects.ts';
import { emitYaml } from '../../../lib/yaml/index.ts';
import { createOrUpdate, retried, unless, withAdminClient } from '../api.ts';
import { ENDPOINT_FLAGS, type Run } from '../call.ts';
import type { InitRun } from '../init-run.ts';
import type { Phase } from '../phases.ts';

type AddonRun = Run & Pick<InitRun, 'kubeProxyOverrides'>;
/** Gets no client if the objects are only printed. */
type Generator = (run: AddonRun, client?: RestClient) => Promise<readonly KubeObject[]>;

interface Addon {
  readonly title: string;
  readonly field: 'dns' | 'proxy';
  /** The flags of its phase in `kubeadm init`. */
  readonly flags: string;
  readonly objects: Generator;
}

export async function installAddon(run: AddonRun, client: RestClient, { title, objects }: Addon): Promise<void> {
  await createOrUpdate(run, client, await objects(run, run.dryRun === undefined ? client : undefined));
  await run.task.print(`[addons] Applied essential addon: ${title}\n`);
}

function phaseOf(addon: Addon): Phase<InitRun> {
  const { title, field, flags, objects } = addon;
  const install = withAdminClient<InitRun>((run, client) => installAddon(run, client, addon));
  return {
    name: title.toLowerCase(),
    about: `Install the ${title} addon to a Kubernetes cluster`,
    flags,
    async run(run) {
      if (run.flags.bool('print-manifest', false))
        for (const object of await objects(run)) await run.task.print(`---\n${emitYaml(object)}`);
      else if (run.cluster[field].disabled !== true) await install(run);
    },
  };
}

/** Keeps the replica count and the Corefile of an existing installation. */
const coreDns: Generator = async (run, client) => {
  if (client === undefined) return coreDnsObjects(run);
  const deployment = await retried(run, () => unless('NotFound', client.get(Deployments, 'coredns', 'kube-system')));
  const corefile = await retried(run, () => unless('NotFound', client.get(ConfigMaps, 'coredns', 'kube-system')));
  return coreDnsObjects(run, deployment?.spec.replicas).filter(
    ({ kind }) => kind !== 'ConfigMap' || corefile === undefined,
  );
};

const kubeProxy: Generator = async (run) => [
  ...kubeProxyRules(),
  ...kubeProxyObjects(run, controlPlaneEndpoint(run), run.kubeProxyOverrides),
];

export const ADDONS: readonly Addon[] = [
  { title: 'CoreDNS', field: 'dns', flags: '!feature-gates= service-cidr= service-dns-domain=', objects: coreDns },
  { title: 'kube-proxy', field: 'proxy', flags: `${ENDPOINT_FLAGS} pod-network-cidr=`, objects: kubeProxy },
];

export const addon: Phase<InitRun> = {
  name: 'addon',
  about: 'Install required addons for passing conformance tests',
  flags: 'config= dry-run image-repository= kubeconfig= kubernetes-version= print-manifest',
  phases: ADDONS.map(phaseOf),
};
