import type { Image, SecurityContext } from '../../api/protocols/cri.ts';
import type { Container, Pod } from '../../api/types.gen.ts';
import type { Kubelet } from './context.ts';
import { ConfigError } from './environment.ts';
import { podText, uidOf } from './format.ts';
import { findContainer } from './runtime-status.ts';

const GUESSED_USER =
  "Kubarium doesn't know the real image's user, which may not be root. Set runAsUser to start the container.";

/** The user and rights of a container's processes. The container's fields win over the pod's. Throws ConfigError. */
export async function securityContextOf(
  kubelet: Kubelet,
  pod: Pod,
  container: Container,
  image: string,
): Promise<SecurityContext | undefined> {
  const podWide = pod.spec.securityContext ?? {};
  const own = container.securityContext ?? {};
  const runAsUser = own.runAsUser ?? podWide.runAsUser;
  const runAsGroup = own.runAsGroup ?? podWide.runAsGroup;
  if ((own.runAsNonRoot ?? podWide.runAsNonRoot) === true) {
    const found = runAsUser === undefined ? (await kubelet.cri.call('imageStatus', { image })).image : undefined;
    const problem = runAsUser === undefined ? imageProblem(found) : userProblem(Number(runAsUser));
    const note = found?.userIsGuessed === true ? `. ${GUESSED_USER}` : '';
    if (problem !== undefined)
      throw new ConfigError(`${problem} (pod: "${podText(pod)}", container: ${container.name})${note}`);
  }
  const groups = [...(podWide.fsGroup === undefined ? [] : [podWide.fsGroup]), ...(podWide.supplementalGroups ?? [])];
  const profile = own.seccompProfile ?? podWide.seccompProfile;
  const apparmorProfile = (own.appArmorProfile ?? podWide.appArmorProfile)?.localhostProfile;
  const { sysctls = [] } = podWide;
  const isFiltered = profile !== undefined && profile.type !== 'Unconfined';
  const context: SecurityContext = {
    ...(runAsUser === undefined ? {} : { runAsUser: Number(runAsUser) }),
    ...(runAsGroup === undefined ? {} : { runAsGroup: Number(runAsGroup) }),
    ...(groups.length === 0 ? {} : { supplementalGroups: groups.map(Number) }),
    ...(own.readOnlyRootFilesystem === true ? { readonlyRootfs: true } : {}),
    ...(own.privileged === true ? { privileged: true } : {}),
    ...(own.capabilities === undefined ? {} : { capabilities: own.capabilities }),
    ...(isFiltered && own.privileged !== true ? { seccomp: true } : {}),
    ...(profile?.type === 'Localhost' &&
      own.privileged !== true && { seccompPath: `/var/lib/kubelet/seccomp/${profile.localhostProfile ?? ''}` }),
    ...(apparmorProfile !== undefined && { apparmorProfile }),
    ...(sysctls.length === 0
      ? {}
      : { sysctls: Object.fromEntries(sysctls.map(({ name, value }) => [dotted(name), value])) }),
    ...(own.allowPrivilegeEscalation === false ? { noNewPrivs: true } : {}),
    ...pidNamespaceOf(kubelet, pod, container),
  };
  return Object.keys(context).length === 0 ? undefined : context;
}

/** `net/ipv4/ip_forward` is another form of `net.ipv4.ip_forward`. */
function dotted(sysctl: string): string {
  return sysctl.replaceAll('/', '.');
}

function pidNamespaceOf(kubelet: Kubelet, pod: Pod, container: Container): Pick<SecurityContext, 'pidNamespace'> {
  if (pod.spec.hostPID === true) return { pidNamespace: 'host' };
  if (pod.spec.shareProcessNamespace === true) return { pidNamespace: `pod:${uidOf(pod)}` };
  const target = pod.spec.ephemeralContainers?.find(({ name }) => name === container.name)?.targetContainerName ?? '';
  const id = target === '' ? undefined : findContainer(kubelet.pleg.get(uidOf(pod)), target)?.id;
  return id === undefined ? {} : { pidNamespace: id };
}

function userProblem(uid: number): string | undefined {
  return uid === 0 ? "container's runAsUser breaks non-root policy" : undefined;
}

function imageProblem(found: Image | undefined): string | undefined {
  if (found?.username !== undefined)
    return `container has runAsNonRoot and image has non-numeric user (${found.username}), cannot verify user is non-root`;
  return (found?.uid ?? 0) === 0 ? 'container has runAsNonRoot and image will run as root' : undefined;
}
