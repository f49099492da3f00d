import type { ContainerConfig, PodSandboxConfig } from '../../api/protocols/cri.ts';
import { quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import type { Container, Pod } from '../../api/types.gen.ts';
import type { GroupLimits } from '../../sim/resources.ts';
import { changeEntry, splitPath } from '../../unix/attributes.ts';
import { cpuWeight, MIN_CPU_LIMIT } from '../../unix/control-group.ts';
import { resolvePath } from '../../unix/file-system.ts';
import { containerLogName, podLogDirectory } from './container-logs.ts';
import type { Kubelet } from './context.ts';
import { expandReferences, makeEnvironment, type PodFacts } from './environment.ts';
import { CONTAINER_ANNOTATION, containerHash, LABEL, uidOf } from './format.ts';
import { dnsOf } from './pod-dns.ts';
import { cgroupParent, oomScoreAdj, podMemoryLimit } from './qos.ts';
import { securityContextOf } from './security-context.ts';
import { devicesOf, mountsOf } from './volumes/mounts.ts';
import { podDirectory } from './volumes/plugin.ts';

export function sandboxConfig(kubelet: Kubelet, pod: Pod, attempt: number): PodSandboxConfig {
  const { metadata, spec } = pod;
  const namespace = metadata.namespace ?? 'default';
  const { hostname, domain } = hostNamesOf(kubelet, pod);
  return {
    metadata: { name: metadata.name, namespace, uid: uidOf(pod), attempt },
    hostname: spec.setHostnameAsFQDN === true && domain !== '' ? `${hostname}.${domain}` : hostname,
    logDirectory: podLogDirectory({ name: metadata.name, namespace, uid: uidOf(pod) }),
    hostNetwork: spec.hostNetwork === true,
    hostPid: spec.hostPID,
    hostIpc: spec.hostIPC,
    cgroupParent: cgroupParent(pod),
    labels: { ...metadata.labels, [LABEL.pod]: metadata.name, [LABEL.namespace]: namespace, [LABEL.uid]: uidOf(pod) },
    annotations: {},
    memoryLimit: podMemoryLimit(pod),
    dns: dnsOf(kubelet, pod),
    portMappings: spec.containers.flatMap((container) =>
      (container.ports ?? [])
        .filter((port) => port.hostPort !== undefined)
        .map((port) => ({
          protocol: port.protocol ?? 'TCP',
          containerPort: port.containerPort,
          hostPort: port.hostPort ?? 0,
          ...(port.hostIP === undefined ? {} : { hostIp: port.hostIP }),
        })),
    ),
  };
}

/** The pod's short name and, with a subdomain, its domain. Models GeneratePodHostNameAndDomain. */
function hostNamesOf({ config }: Kubelet, { metadata, spec }: Pod): { hostname: string; domain: string } {
  if (spec.hostnameOverride !== undefined) return { hostname: spec.hostnameOverride, domain: '' };
  if (spec.hostNetwork === true) return { hostname: config.nodeName, domain: '' };
  // Linux allows 63 characters.
  const hostname = (spec.hostname ?? metadata.name).slice(0, 63).replace(/[-.]+$/, '');
  const { subdomain = '' } = spec;
  const domain = subdomain === '' ? '' : `${subdomain}.${metadata.namespace ?? 'default'}.svc.${config.clusterDomain}`;
  return { hostname, domain };
}

/** The resources of a container in the units of its control group. A container without a limit, or with the limit 0, gets its pod's. */
export function groupLimits({ resources }: Container, pod?: Pod): GroupLimits {
  const [own, ofPod] = [resources?.limits, pod?.spec.resources?.limits];
  const cpu = quantityMilliValue(own?.['cpu'] ?? '0') || quantityMilliValue(ofPod?.['cpu'] ?? '0');
  const memory = quantityValue(own?.['memory'] ?? '0') || quantityValue(ofPod?.['memory'] ?? '0');
  const request = resources?.requests?.['cpu'];
  const share = request === undefined ? cpu : quantityMilliValue(request);
  return {
    ...(cpu === 0 ? {} : { cpu: Math.max(MIN_CPU_LIMIT, cpu) }),
    ...(memory === 0 ? {} : { memory }),
    ...(share === 0 ? {} : { weight: cpuWeight(share) }),
  };
}

/** The same resources for the runtime. */
export function criResources({
  cpu,
  memory,
  weight,
}: GroupLimits): Pick<ContainerConfig, 'cpuLimit' | 'cpuWeight' | 'memoryLimit'> {
  return {
    ...(memory === undefined ? {} : { memoryLimit: memory }),
    ...(cpu === undefined ? {} : { cpuLimit: cpu }),
    ...(weight === undefined ? {} : { cpuWeight: weight }),
  };
}

/** The container's configuration for the runtime. Throws ConfigError. */
export async function containerConfig(
  kubelet: Kubelet,
  pod: Pod,
  container: Container,
  image: string,
  restartCount: number,
  facts: PodFacts,
  sandbox: PodSandboxConfig,
): Promise<ContainerConfig> {
  const envs = await makeEnvironment(kubelet, pod, container, facts);
  const known = new Map(envs.map(({ key, value }) => [key, value]));
  const namespace = pod.metadata.namespace ?? 'default';
  const securityContext = await securityContextOf(kubelet, pod, container, image);
  const cdiDevices = kubelet.dra.devicesOf(pod, container);
  return {
    metadata: { name: container.name, attempt: restartCount },
    logPath: containerLogName(container.name, restartCount),
    image,
    command: (container.command ?? []).map((word) => expandReferences(word, known)),
    args: (container.args ?? []).map((word) => expandReferences(word, known)),
    ...(container.workingDir === undefined ? {} : { workingDir: container.workingDir }),
    envs,
    mounts: [
      ...mountsOf(kubelet, pod, container, known),
      ...devicesOf(kubelet, pod, container),
      ...etcFiles(kubelet, pod, container, facts, sandbox),
      terminationLog(kubelet, pod, container, restartCount),
    ],
    labels: {
      [LABEL.container]: container.name,
      [LABEL.pod]: pod.metadata.name,
      [LABEL.namespace]: namespace,
      [LABEL.uid]: uidOf(pod),
    },
    annotations: {
      [CONTAINER_ANNOTATION.hash]: containerHash(container),
      [CONTAINER_ANNOTATION.restartCount]: String(restartCount),
      [CONTAINER_ANNOTATION.messagePath]: container.terminationMessagePath ?? '/dev/termination-log',
      [CONTAINER_ANNOTATION.messagePolicy]: container.terminationMessagePolicy ?? 'File',
      [CONTAINER_ANNOTATION.grace]: String(pod.spec.terminationGracePeriodSeconds ?? 30),
      ...(container.ports === undefined ? {} : { [CONTAINER_ANNOTATION.ports]: JSON.stringify(container.ports) }),
    },
    ...(container.stdin === true ? { stdin: true } : {}),
    ...(container.tty === true ? { tty: true } : {}),
    ...criResources(groupLimits(container, pod)),
    cgroupParent: cgroupParent(pod),
    oomScoreAdj: oomScoreAdj(pod, container),
    ...(securityContext === undefined ? {} : { securityContext }),
    ...(cdiDevices.length === 0 ? {} : { cdiDevices }),
    ...(runsToCompletion(pod, container) && { runsToCompletion: true }),
  };
}

function runsToCompletion({ metadata, spec }: Pod, { name, restartPolicy }: Container): boolean {
  const isIn = (containers: readonly Container[] = []): boolean => containers.some((each) => each.name === name);
  if (isIn(spec.initContainers)) return restartPolicy !== 'Always';
  return isIn(spec.containers) && metadata.ownerReferences?.some(({ kind }) => kind === 'Job') === true;
}

/** Path of the container's termination message on the node. */
export function terminationLogPath(uid: string, container: string, restartCount: number): string {
  return `${podDirectory(uid)}/containers/${container}/${restartCount}`;
}

function terminationLog(
  kubelet: Kubelet,
  pod: Pod,
  container: Container,
  restartCount: number,
): ContainerConfig['mounts'][number] {
  const hostPath = terminationLogPath(uidOf(pod), container.name, restartCount);
  kubelet.env.disk.write(hostPath, '');
  // Every user may write a termination message.
  changeEntry(kubelet.env.disk, ...splitPath(hostPath), { mode: 0o666 });
  return { containerPath: container.terminationMessagePath ?? '/dev/termination-log', hostPath, readonly: false };
}

/** Files that the kubelet manages in every container. */
function etcFiles(
  kubelet: Kubelet,
  pod: Pod,
  container: Container,
  { podIp }: PodFacts,
  sandbox: PodSandboxConfig,
): ContainerConfig['mounts'][number][] {
  const { disk } = kubelet.env;
  const directory = podDirectory(uidOf(pod));
  const put = (name: string, text: string): string => {
    const path = `${directory}/${name}`;
    if (disk.read(path) !== text) disk.write(path, text);
    return path;
  };
  const aliases = (pod.spec.hostAliases ?? [])
    .map(({ ip, hostnames }) => `${ip}\t${(hostnames ?? []).join('\t')}\n`)
    .join('');
  const { hostname, domain } = hostNamesOf(kubelet, pod);
  const names = domain === '' ? hostname : `${hostname}.${domain}\t${hostname}`;
  const entries =
    pod.spec.hostNetwork === true
      ? `# Kubernetes-managed hosts file (host network).\n${kubelet.env.disk.read('/etc/hosts') ?? ''}`
      : `# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n${podIp}\t${names}\n`;
  const hosts = `${entries}${aliases === '' ? '' : `\n# Entries added by HostAliases.\n${aliases}`}`;
  const dns = sandbox.dns;
  const resolv = `${(dns?.searches ?? []).length > 0 ? `search ${(dns?.searches ?? []).join(' ')}\n` : ''}${(dns?.servers ?? []).map((server) => `nameserver ${server}\n`).join('')}${(dns?.options ?? []).length > 0 ? `options ${(dns?.options ?? []).join(' ')}\n` : ''}`;
  const taken = new Set((container.volumeMounts ?? []).map(({ mountPath }) => resolvePath('/', mountPath)));
  const mounts = [
    { containerPath: '/etc/hosts', hostPath: put('etc-hosts', hosts), readonly: false },
    { containerPath: '/etc/resolv.conf', hostPath: put('resolv.conf', resolv), readonly: false },
    { containerPath: '/etc/hostname', hostPath: put('hostname', `${sandbox.hostname}\n`), readonly: false },
  ];
  return mounts.filter(({ containerPath }) => !taken.has(containerPath));
}
