// Models pod-security-admission/policy: the checks of the level "baseline".
import { sortedKeys, sortedStrings } from '../../lib/order.ts';
import { SYSCTLS, SYSCTLS_27, SYSCTLS_29, SYSCTLS_32 } from '../safe-sysctls.ts';
import { quote } from '../status.ts';
import type { Container, PodSpec, SELinuxOptions } from '../types.gen.ts';
import type { Check, PodSecurityCheck } from './check.ts';
import { containersOf, listed, namesOf, plural, quoted, settersOf } from './check.ts';

const APPARMOR = 'container.apparmor.security.beta.kubernetes.io/';
const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod';
const SECCOMP_CONTAINER = 'container.seccomp.security.alpha.kubernetes.io/';

const DEFAULT_CAPABILITIES = [
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
];

const SELINUX_TYPES = ['', 'container_t', 'container_init_t', 'container_kvm_t'];

/** In the order of their ids, in which users see violations. */
export const BASELINE: readonly PodSecurityCheck[] = [
  { id: 'appArmorProfile', versions: [[0, appArmorProfile()]] },
  { id: 'capabilities_baseline', versions: [[0, capabilities()]] },
  { id: 'hostNamespaces', versions: [[0, hostNamespaces()]] },
  { id: 'hostPathVolumes', versions: [[0, hostPathVolumes()]] },
  { id: 'hostPorts', versions: [[0, hostPorts()]] },
  { id: 'hostProbesAndHostLifecycle', versions: [[34, hostsOfProbes()]] },
  { id: 'privileged', versions: [[0, privileged()]] },
  {
    id: 'procMount',
    versions: [
      [0, procMount],
      [35, (spec, metadata) => (hasOwnUsers(spec) ? undefined : procMount(spec, metadata))],
    ],
  },
  {
    id: 'seLinuxOptions',
    versions: [
      [0, seLinuxOptions(SELINUX_TYPES)],
      [31, seLinuxOptions([...SELINUX_TYPES, 'container_engine_t'])],
    ],
  },
  {
    id: 'seccompProfile_baseline',
    versions: [
      [0, seccompAnnotations()],
      [19, forbiddenSeccompProfile],
    ],
  },
  {
    id: 'sysctls',
    versions: [
      [0, sysctls(SYSCTLS)],
      [27, sysctls(SYSCTLS_27)],
      [29, sysctls(SYSCTLS_29)],
      [32, sysctls(SYSCTLS_32)],
    ],
  },
  { id: 'windowsHostProcess', versions: [[0, windowsHostProcess()]] },
];

/** A pod in its own user namespace may have a root user. */
export function hasOwnUsers({ hostUsers }: PodSpec): boolean {
  return hostUsers === false;
}

function isConfined(type: string): boolean {
  return type === 'RuntimeDefault' || type === 'Localhost';
}

function appArmorProfile(): Check {
  return (spec, { annotations = {} }) => {
    const values = new Set<string>();
    const setters = settersOf(spec, ({ appArmorProfile: profile }) => {
      if (profile === undefined || isConfined(profile.type)) return false;
      values.add(profile.type);
      return true;
    });
    const forbidden = sortedKeys(annotations).filter(
      (key) => key.startsWith(APPARMOR) && !/^(|runtime\/default|localhost\/.*)$/.test(annotations[key] ?? ''),
    );
    if (setters.length + forbidden.length === 0) return undefined;
    const all = [...sortedStrings(values), ...forbidden.map((key) => `${key}=${quote(annotations[key] ?? '')}`)];
    const who = [...setters, ...(forbidden.length === 0 ? [] : [plural(forbidden.length, 'annotation')])];
    return {
      reason: plural(all.length, 'forbidden AppArmor profile'),
      detail: `${who.join(' and ')} must not set AppArmor profile type to ${quoted(all)}`,
    };
  };
}

function capabilities(): Check {
  return (spec) => {
    const extraOf = ({ securityContext }: Container): readonly string[] =>
      (securityContext?.capabilities?.add ?? []).filter((name) => !DEFAULT_CAPABILITIES.includes(name));
    const names = namesOf(spec, (container) => extraOf(container).length > 0);
    if (names.length === 0) return undefined;
    const extra = sortedStrings(new Set(containersOf(spec).flatMap(extraOf)));
    return {
      reason: 'non-default capabilities',
      detail: `${listed(names)} must not include ${quoted(extra)} in securityContext.capabilities.add`,
    };
  };
}

function hostNamespaces(): Check {
  return (spec) => {
    const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((name) => spec[name] === true);
    if (shared.length === 0) return undefined;
    return { reason: 'host namespaces', detail: shared.map((name) => `${name}=true`).join(', ') };
  };
}

function hostPathVolumes(): Check {
  return ({ volumes = [] }) => {
    const names = volumes.filter(({ hostPath }) => hostPath !== undefined).map(({ name }) => name);
    return names.length === 0 ? undefined : { reason: 'hostPath volumes', detail: listed(names, 'volume') };
  };
}

function hostPorts(): Check {
  return (spec) => {
    const portsOf = ({ ports = [] }: Container): readonly number[] =>
      ports.flatMap(({ hostPort = 0 }) => (hostPort === 0 ? [] : [hostPort]));
    const names = namesOf(spec, (container) => portsOf(container).length > 0);
    if (names.length === 0) return undefined;
    const ports = sortedStrings(new Set(containersOf(spec).flatMap(portsOf).map(String)));
    const verb = plural(names.length, 'uses', 'use');
    return {
      reason: 'hostPort',
      detail: `${listed(names)} ${verb} ${plural(ports.length, 'hostPort')} ${ports.join(', ')}`,
    };
  };
}

function hostsOfProbes(): Check {
  const hostsOf = ({ livenessProbe, readinessProbe, startupProbe, lifecycle }: Container): readonly string[] =>
    [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop]
      .flatMap((handler) => [handler?.httpGet?.host ?? '', handler?.tcpSocket?.host ?? ''])
      .filter((host) => host !== '');
  return (spec) => {
    const names = sortedStrings(namesOf(spec, (container) => hostsOf(container).length > 0));
    if (names.length === 0) return undefined;
    const hosts = sortedStrings(new Set(containersOf(spec).flatMap(hostsOf)));
    const reason = 'probe or lifecycle host';
    return {
      reason,
      detail: `${listed(names)} ${plural(names.length, 'uses', 'use')} ${listed(hosts, reason)}`,
    };
  };
}

function privileged(): Check {
  return (spec) => {
    const names = namesOf(spec, ({ securityContext }) => securityContext?.privileged === true);
    if (names.length === 0) return undefined;
    return { reason: 'privileged', detail: `${listed(names)} must not set securityContext.privileged=true` };
  };
}

export function procMount(...[spec]: Parameters<Check>): ReturnType<Check> {
  const typeOf = ({ securityContext }: Container): string => securityContext?.procMount ?? 'Default';
  const isForbidden = (container: Container): boolean => typeOf(container) !== 'Default';
  const names = namesOf(spec, isForbidden);
  if (names.length === 0) return undefined;
  const types = sortedStrings(new Set(containersOf(spec).filter(isForbidden).map(typeOf)));
  return { reason: 'procMount', detail: `${listed(names)} must not set securityContext.procMount to ${quoted(types)}` };
}

function seLinuxOptions(allowed: readonly string[]): Check {
  return (spec) => {
    const found: SELinuxOptions[] = [];
    const setters = settersOf(spec, ({ seLinuxOptions: options }) => {
      const { type = '', user = '', role = '' } = options ?? {};
      if (allowed.includes(type) && user === '' && role === '') return false;
      found.push({ type, user, role });
      return true;
    });
    if (setters.length === 0) return undefined;
    const types = sortedStrings(new Set(found.map(({ type = '' }) => type).filter((type) => !allowed.includes(type))));
    const problems = [
      ...(types.length === 0 ? [] : [listed(types, 'type')]),
      ...(['user', 'role'] as const)
        .filter((field) => found.some((options) => options[field] !== ''))
        .map((field) => `${field} may not be set`),
    ];
    return {
      reason: 'seLinuxOptions',
      detail: `${setters.join(' and ')} set forbidden securityContext.seLinuxOptions: ${problems.join('; ')}`,
    };
  };
}

function seccompAnnotations(): Check {
  return (spec, { annotations = {} }) => {
    const keys = [SECCOMP_POD, ...containersOf(spec).map(({ name }) => SECCOMP_CONTAINER + name)];
    const forbidden = sortedStrings(
      new Set(
        keys.filter(
          (key) => !/^((runtime|docker)\/default|localhost\/.*)$/.test(annotations[key] ?? 'runtime/default'),
        ),
      ),
    );
    if (forbidden.length === 0) return undefined;
    const list = forbidden.map((key) => `${key}=${quote(annotations[key] ?? '')}`).join(', ');
    return { reason: 'seccompProfile', detail: `forbidden ${plural(forbidden.length, 'annotation')} ${list}` };
  };
}

export function forbiddenSeccompProfile(...[spec]: Parameters<Check>): ReturnType<Check> {
  const types = new Set<string>();
  const setters = settersOf(spec, ({ seccompProfile: profile }) => {
    if (profile === undefined || isConfined(profile.type)) return false;
    types.add(profile.type);
    return true;
  });
  if (setters.length === 0) return undefined;
  const detail = `${setters.join(' and ')} must not set securityContext.seccompProfile.type to ${quoted(sortedStrings(types))}`;
  return { reason: 'seccompProfile', detail };
}

function sysctls(allowed: readonly string[]): Check {
  return ({ securityContext }) => {
    const names = (securityContext?.sysctls ?? []).map(({ name }) => name).filter((name) => !allowed.includes(name));
    if (names.length === 0) return undefined;
    return { reason: 'forbidden sysctls', detail: names.join(', ') };
  };
}

function windowsHostProcess(): Check {
  return (spec) => {
    const setters = settersOf(spec, ({ windowsOptions }) => windowsOptions?.hostProcess === true);
    if (setters.length === 0) return undefined;
    const detail = `${setters.join(' and ')} must not set securityContext.windowsOptions.hostProcess=true`;
    return { reason: 'hostProcess', detail };
  };
}
