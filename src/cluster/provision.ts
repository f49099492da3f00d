import { CLOUD_CONFIG, cloudConfigText, MACHINE_TEMPLATE } from '../api/protocols/cloud.ts';
import type { GatewayPki } from '../api/protocols/page-gateway.ts';
import { ClusterDefaults, Ports } from '../api/ports.ts';
import { publicCertificate } from '../lib/x509/public-authority.ts';
import { kubeConfigText } from '../client/kube-config.ts';
import { SITES_PAIR, siteNames } from '../infrastructure/internet/websites.ts';
import { LAPTOP_CONFIG } from '../cli/terminal/home.ts';
import type { Micros } from '../sim/env.ts';
import type { HostSpec } from '../sim/host-spec.ts';
import type { Machines } from '../sim/session.ts';
import { addonManifests } from './addons/index.ts';
import { MACHINE_FILES } from '../unix/distribution.ts';
import { apiserverFiles, createEtcdPki, memberFiles, operatorFiles, pairFiles } from './etcd-pki.ts';
import { bootstrapToken, kubeadmObjects } from './kubeadm-objects.ts';
import { machinesOf, workerHost } from './machines.ts';
import { NODE_FILES } from './node-files.ts';
import {
  ADMIN,
  certify,
  clusterAuthority,
  createAuthority,
  gatewayPki,
  secretOfSeed,
  serviceAccountKey,
  tokenOf,
} from './pki.ts';
import type { Authority, Holder } from './pki.ts';
import { tls } from './tls.ts';
import { balancerIp, Endpoint, type Machine, type Topology } from './topology.ts';

type Files = Readonly<Record<string, string>>;

const SERVER = `https://${Endpoint}`;
const KUBERNETES = '/etc/kubernetes';
const PKI = `${KUBERNETES}/pki`;
/** Certificate and key of a kubelet, in one file. */
const KUBELET_PAIR = '/var/lib/kubelet/pki/kubelet-client-current.pem';

/** The page uses `machinesOf` before a run starts, so its first load shouldn't contain these files. */
const withDebian = (host: HostSpec): HostSpec => ({ ...host, files: { ...MACHINE_FILES, ...host.files } });

/** The machines of a run with the certificates that kubeadm puts on them. `more`: machines of clients. */
export function provision(topology: Topology, seed: number, epoch: Micros, more: readonly HostSpec[] = []): Machines {
  const bare = machinesOf(topology);
  const machines = { ...bare, hosts: bare.hosts.map(withDebian) };
  const secret = secretOf(topology, seed);
  const ca = clusterAuthority(secret, epoch);
  const admin = configOf(ca, ADMIN);
  const etcd = createEtcdPki(secret, epoch);
  const cloudConfig = cloudConfigText(tokenOf(secret, 'cloud'));
  const token = bootstrapToken(secret);
  const uploads: Files =
    topology.controlPlaneNodes || topology.cloud
      ? { '/etc/kubernetes/addons/upload-config.yaml': kubeadmObjects(topology, ca.certificate, token, epoch) }
      : {};
  const controlPlane = {
    ...controlPlaneFiles(ca, secret, epoch),
    ...apiserverFiles(etcd),
    [`${KUBERNETES}/admin.conf`]: admin,
    [CLOUD_CONFIG]: cloudConfig,
  };
  const controllerManager = configOf(ca, client('system:kube-controller-manager'));
  const scheduler = configOf(ca, client('system:kube-scheduler'));
  const filesOf = (host: HostSpec): Files => {
    if (topology.bare && host.role !== 'internet')
      return ['cloud', 'laptop', 'control-plane'].includes(host.role) ? { [CLOUD_CONFIG]: cloudConfig } : {};
    const server = topology.wiring === 'local' ? `https://${host.ip}:${Ports.apiserver}` : SERVER;
    switch (host.role) {
      case 'control-plane':
        return {
          ...controlPlane,
          ...uploads,
          [`${KUBERNETES}/controller-manager.conf`]: controllerManager.replace(SERVER, server),
          [`${KUBERNETES}/scheduler.conf`]: scheduler.replace(SERVER, server),
          ...kubeletFiles(ca, host.name, server),
          ...pairFiles(`${PKI}/apiserver`, certify(ca, apiserver(host))),
          ...(topology.etcd === 'stacked' ? memberFiles(etcd, host) : {}),
        };
      case 'etcd':
        return memberFiles(etcd, host);
      case 'worker':
        return { [`${PKI}/ca.crt`]: ca.certificate, ...kubeletFiles(ca, host.name) };
      case 'cloud':
        return {
          [CLOUD_CONFIG]: cloudConfig,
          ...(topology.cloud
            ? { [MACHINE_TEMPLATE]: JSON.stringify(withDebian(newMachine(topology, ca, token))) }
            : {}),
          [`${KUBERNETES}/csi-controller.conf`]: configOf(ca, client('csi-controller', 'system:masters')),
        };
      case 'internet':
        return pairFiles(SITES_PAIR, publicCertificate(siteNames(), epoch));
      case 'laptop':
        return { [LAPTOP_CONFIG]: admin, [CLOUD_CONFIG]: cloudConfig, ...operatorFiles(etcd) };
      default:
        return {};
    }
  };
  const hosts = [...machines.hosts, ...more].map((host) => ({
    ...host,
    files: { ...packagesOf(host), ...host.files, ...addonsOf(host, topology), ...filesOf(host) },
  }));
  return { ...machines, hosts, tls };
}

/** The page imports machines.ts in its first load, so these large manifests are added here. */
const addonsOf = ({ init }: HostSpec, topology: Topology): Files =>
  init.some(({ program }) => program === 'kubeadm') ? addonManifests(topology) : {};

const packagesOf = ({ init }: HostSpec): Files => (init.some(({ program }) => program === 'kubelet') ? NODE_FILES : {});

function client(name: string, ...groups: readonly string[]): Holder {
  return { name, groups, auth: ['client'] };
}

/** Clients reach an API server by its machine, through the balancer, or through the Service `kubernetes`. */
function apiserver({ name, ip }: Machine): Holder {
  const service = ['kubernetes', 'kubernetes.default', 'kubernetes.default.svc'];
  const dns = [name, ...service, `kubernetes.default.svc.${ClusterDefaults.dnsDomain}`];
  const hosts = { dns, ip: [ClusterDefaults.kubernetesServiceIp, ip, balancerIp] };
  return { name: 'kube-apiserver', auth: ['server'], hosts };
}

/** The same on every machine of the control plane: kubeadm copies the authorities, and so certificates can be the same, too. */
function controlPlaneFiles(ca: Authority, secret: string, epoch: Micros): Files {
  const accounts = serviceAccountKey(secret);
  const frontProxy = createAuthority(secret, 'front-proxy-ca', epoch);
  return {
    ...pairFiles(`${PKI}/ca`, ca),
    ...pairFiles(`${PKI}/apiserver-kubelet-client`, certify(ca, KUBELET_CLIENT)),
    ...pairFiles(`${PKI}/front-proxy-ca`, frontProxy),
    ...pairFiles(`${PKI}/front-proxy-client`, certify(frontProxy, client('front-proxy-client'))),
    [`${PKI}/sa.key`]: accounts.private,
    [`${PKI}/sa.pub`]: accounts.public,
    [`${KUBERNETES}/super-admin.conf`]: configOf(ca, client('kubernetes-super-admin', 'system:masters')),
    [`${KUBERNETES}/cloud-controller-manager.conf`]: configOf(ca, CLOUD_MANAGER),
  };
}

/** The cloud's documentation binds it to the role cluster-admin. Its controllers have service accounts of their own. */
const CLOUD_MANAGER = client('system:cloud-controller-manager', 'kubeadm:cluster-admins');
const KUBELET_CLIENT = client('kube-apiserver-kubelet-client', 'kubeadm:cluster-admins');

function configOf(ca: Authority, holder: Holder): string {
  const { name: user } = holder;
  return kubeConfigText({ server: SERVER, authority: ca.certificate, user, credentials: certify(ca, holder) });
}

/** `kubeadm join` leaves these files on a new machine. Its kubelet gets a certificate with the token. */
function newMachine(topology: Topology, ca: Authority, token: string): HostSpec {
  const config = `${KUBERNETES}/bootstrap-kubelet.conf`;
  const host = workerHost({ name: '$(NAME)', ip: '$(IP)', zone: '$(ZONE)' }, topology);
  const authority = ca.certificate;
  const text = kubeConfigText({ server: SERVER, authority, user: 'tls-bootstrap-token-user', credentials: { token } });
  return { ...host, files: { ...NODE_FILES, ...host.files, [`${PKI}/ca.crt`]: authority, [config]: text } };
}

function kubeletFiles(ca: Authority, node: string, server = SERVER): Files {
  const user = `system:node:${node}`;
  const { certificate, key } = certify(ca, client(user, 'system:nodes'));
  const authority = ca.certificate;
  return {
    [`${KUBERNETES}/kubelet.conf`]: kubeConfigText({ server, authority, user, credentials: KUBELET_PAIR }),
    [KUBELET_PAIR]: certificate + key,
  };
}

/** The certificates with which real clients on this computer reach the run. */
export function gatewayPkiOf(topology: Pick<Topology, 'secret'>, seed: number, epoch: Micros): GatewayPki {
  return gatewayPki(secretOf(topology, seed), epoch, { dns: ['localhost'], ip: ['127.0.0.1', '::1'] });
}

function secretOf({ secret }: Pick<Topology, 'secret'>, seed: number): string {
  return secret === '' ? secretOfSeed(seed) : secret;
}
