import { isolates, type Direction } from '../../observe/diagnosis/connection.ts';
import { formatSelector, labelSelector } from '../../api/selector.ts';
import type { LabelSelector, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '../../api/types.gen.ts';
import { readAs } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { enforcesPolicies } from '../../observe/selectors/policy-enforcement.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import type { Answer } from './answer.ts';
import { namesOf, podsIn } from './users.ts';

/** The pods that a NetworkPolicy isolates, and the connections that it allows. */
export function answerOfPolicy(world: World, stored: StoredObject): Answer {
  const policy = readAs('networkpolicies', stored);
  const { metadata, spec } = policy;
  const directions = (['Ingress', 'Egress'] as const).filter((direction) => spec?.policyTypes?.includes(direction));
  const pods = podsIn(world, metadata?.namespace ?? '').filter((pod) =>
    directions.some((direction) => isolates(policy, pod, direction)),
  );
  const allows = directions.map((direction) => allowedBy(policy, direction)).join(', and ');
  const selector = textOf(spec?.podSelector);
  const which = selector === '' ? 'all Pods in its namespace' : `Pods with ${selector}`;
  if (pods.length === 0)
    return {
      bad: true,
      says: `It has no effect: it selects ${which}, and there are none.`,
      details: [`It would allow ${allows}.`],
    };
  if (!enforcesPolicies(world))
    return { bad: true, says: 'It has no effect: no network plugin in this cluster enforces policies.' };
  return {
    bad: false,
    says: `It selects ${counted(pods.length, 'Pod')} and allows ${allows}.`,
    details: [
      `It selects ${which}: ${listed(namesOf(pods))}.`,
      "Policies are additive: a connection is allowed if any of the Pod's policies allows it.",
    ],
  };
}

/** `incoming connections only from Pods with app=web on port 80` */
export function allowedBy({ spec }: Partial<NetworkPolicy>, direction: Direction): string {
  const [way, word] = direction === 'Ingress' ? ['incoming', 'from'] : ['outgoing', 'to'];
  const rules =
    direction === 'Ingress'
      ? (spec?.ingress ?? []).map(({ from = [], ports = [] }) => ({ peers: from, ports }))
      : (spec?.egress ?? []).map(({ to = [], ports = [] }) => ({ peers: to, ports }));
  if (rules.length === 0) return `no ${way} connections`;
  if (rules.some(({ peers, ports }) => peers.length === 0 && ports.length === 0)) return `all ${way} connections`;
  const texts = rules.map(({ peers, ports }) => {
    const where = peers.length === 0 ? 'anywhere' : peers.map(peerText).join(' or ');
    return `${word} ${where}${ports.length === 0 ? '' : ` on port ${ports.map(portText).join(' or ')}`}`;
  });
  return `${way} connections only ${texts.join(', or ')}`;
}

const textOf = (selector: LabelSelector | undefined): string => formatSelector(labelSelector(selector ?? {}));

function peerText({ ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer): string {
  if (ipBlock !== undefined)
    return `${ipBlock.cidr}${(ipBlock.except ?? []).length === 0 ? '' : ` except ${listed(ipBlock.except ?? [])}`}`;
  const pods = textOf(podSelector) === '' ? 'Pods' : `Pods with ${textOf(podSelector)}`;
  if (namespaceSelector === undefined) return pods === 'Pods' ? 'Pods in its namespace' : pods;
  return `${pods} in ${textOf(namespaceSelector) === '' ? 'any namespace' : `namespaces with ${textOf(namespaceSelector)}`}`;
}

function portText({ port, endPort, protocol = 'TCP' }: NetworkPolicyPort): string {
  return `${port ?? 'any'}${endPort === undefined ? '' : `-${endPort}`}${protocol === 'TCP' && port !== undefined ? '' : `/${protocol}`}`;
}
