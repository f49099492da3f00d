// The visitors stand for clients that the drill doesn't know, so NetworkPolicies don't apply to them.
import type { NetworkPolicy } from '../../api/types.gen.ts';
import { Internet } from '../../api/visitors.ts';
import { allowedBy } from '../../explain/answers/policy.ts';
import { requestTexts } from '../../explain/request-reasons.ts';
import { isolates, type ConnectionReason } from '../../observe/diagnosis/connection.ts';
import type { RequestDiagnosis } from '../../observe/diagnosis/request.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import { objectAt, objectsAt, type Observed } from '../../observe/model/writes.ts';
import { DRILL_INGRESS } from './entrance.ts';
import type { EntranceNode } from './entry.ts';

const PREFIX = 'drill-visitors-';
const CONTROLLER_NAMESPACES = [DRILL_INGRESS, 'gateway-system'];

/** Policies are additive. Each exemption selects the same Pods as one of the user's policies, so it isolates no others. */
export function visitorExemptions(policies: readonly Partial<NetworkPolicy>[], entrance: EntranceNode): object[] {
  const inNamespaces = { key: 'kubernetes.io/metadata.name', operator: 'In', values: CONTROLLER_NAMESPACES };
  const from = [
    ...[Internet.ip, entrance.ip].map((ip) => ({ ipBlock: { cidr: `${ip}/32` } })),
    { namespaceSelector: { matchExpressions: [inNamespaces] } },
  ];
  return policies
    .filter(({ spec }) => spec?.policyTypes?.includes('Ingress'))
    .map(({ metadata, spec }, index) => ({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { namespace: metadata?.namespace, name: `${PREFIX}${index + 1}` },
      spec: { podSelector: spec?.podSelector ?? {}, ingress: [{ from }] },
    }));
}

type PolicyBlock = Extract<ConnectionReason, { kind: 'policy' }>;

/** The user's own policies among those that isolate the Pod. */
export const ownPolicies = ({ policies }: PolicyBlock): PolicyBlock['policies'] =>
  policies.filter(({ metadata }) => !metadata?.name?.startsWith(PREFIX));

/** Explains a failed request in whole sentences. Undefined: no NetworkPolicy is involved. */
export function policyTexts(run: Observed, diagnosis: RequestDiagnosis | undefined): readonly string[] | undefined {
  if (diagnosis === undefined) return undefined;
  const { reason } = diagnosis;
  if (reason.kind === 'connection' && reason.failure.kind === 'policy') {
    const failure = { ...reason.failure, policies: ownPolicies(reason.failure) };
    return requestTexts(run.world, { ...diagnosis, reason: { ...reason, failure } });
  }
  const isUnanswered = reason.kind === 'no-name' && reason.packet.from === reason.asker;
  if (!isUnanswered) return undefined;
  // The trace has no rules for UDP packets, so these sentences only state what the policies allow.
  const { at } = reason.packet;
  const pod = objectAt(run, 'pods', podOfProcess(run.world, reason.asker)?.pod ?? '', at);
  const limits = objectsAt(run, 'networkpolicies', `${pod?.metadata?.namespace}/`, at)
    .filter((policy) => isolates(policy, pod ?? {}, 'Egress'))
    .map((policy) => `NetworkPolicy ${policy.metadata?.name} allows ${allowedBy(policy, 'Egress')}.`);
  return limits.length === 0 ? undefined : [...requestTexts(run.world, diagnosis), ...limits];
}
