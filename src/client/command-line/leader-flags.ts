// The flags that the controller managers and the scheduler share.
import { parseDuration } from '../../lib/duration.ts';
import type { Flags } from '../../lib/flags.ts';
import type { Limits } from '../contract.ts';

/** Part of a table of settings. These components serve only health checks, so they need to know no client. */
export function leaderFlags(kubeconfig: string): string {
  return `
    bind-address:ip kube-api-burst:count kube-api-qps:rate kubeconfig:file leader-elect:bool
    leader-elect-lease-duration:period leader-elect-renew-deadline:period leader-elect-resource-name
    leader-elect-resource-namespace leader-elect-retry-period:period master secure-port:count

    authentication-kubeconfig:file=${kubeconfig} authorization-kubeconfig:file=${kubeconfig}
    client-ca-file:file=/etc/kubernetes/pki/ca.crt leader-elect-resource-lock=leases profiling:bool=false
    requestheader-client-ca-file:file=/etc/kubernetes/pki/front-proxy-ca.crt v=0`;
}

export function limitsOf(flags: Flags, { qps, burst }: Limits): Limits {
  return { qps: Number(flags.get('kube-api-qps') ?? qps), burst: flags.int('kube-api-burst', burst) };
}

export function electionOf(flags: Flags, lease: string) {
  const duration = (name: string, fallback: string) => parseDuration(flags.get(`leader-elect-${name}`) ?? fallback);
  return {
    lease: flags.get('leader-elect-resource-name') ?? lease,
    namespace: flags.get('leader-elect-resource-namespace') ?? 'kube-system',
    leaseDuration: duration('lease-duration', '15s'),
    renewDeadline: duration('renew-deadline', '10s'),
    retryPeriod: duration('retry-period', '2s'),
  };
}

export function healthAddressOf(flags: Flags, port: number): string {
  return `${flags.get('bind-address') ?? '0.0.0.0'}:${flags.int('secure-port', port)}`;
}
