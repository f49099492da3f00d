// Host ports of pods. Models the CNI plugin portmap.
import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { PodSandboxConfig } from '../../api/protocols/cri.ts';
import type { Env, Rule, RuleMatch } from '../../sim/env.ts';
import type { PodNetwork } from './cni.ts';

const DNAT = 'CNI-HOSTPORT-DNAT';
const MASQUERADE = 'CNI-HOSTPORT-MASQ';
const SET_MARK = 'CNI-HOSTPORT-SETMARK';
const MARK = 0x2000;
/** The kernel accepts 28 letters. */
const HASH_LETTERS = 21;

const ENTRY: Rule = { match: { destinationLocal: true }, target: { kind: 'jump', chain: DNAT } };

export interface Mapped {
  readonly id: string;
  readonly ip: string;
  readonly config: PodSandboxConfig;
}

const chainOf = (network: PodNetwork, { id }: Mapped): string =>
  `CNI-DN-${bytesToHex(sha512(utf8ToBytes(network.name + id))).slice(0, HASH_LETTERS)}`;

const protocolOf = (name: string): 'tcp' | 'udp' | 'sctp' => {
  const protocol = name.toLowerCase();
  return protocol === 'udp' || protocol === 'sctp' ? protocol : 'tcp';
};

/** Jumps to the sandbox's own chain. */
function jumps(network: PodNetwork, mapped: Mapped): readonly Rule[] {
  return (mapped.config.portMappings ?? []).map(({ protocol, hostPort }) => ({
    match: { protocol: protocolOf(protocol), destinationPort: hostPort },
    comment: `dnat name: "${network.name}" id: "${mapped.id}"`,
    target: { kind: 'jump', chain: chainOf(network, mapped) },
  }));
}

export function mapPorts(env: Env, network: PodNetwork, mapped: Mapped): void {
  const { portMappings = [] } = mapped.config;
  if (!network.mapsPorts || portMappings.length === 0) return;
  const mark: Rule['target'] = { kind: 'jump', chain: SET_MARK };
  const own = portMappings.flatMap(({ protocol, hostPort, containerPort, hostIp = '' }): readonly Rule[] => {
    const match: RuleMatch = {
      protocol: protocolOf(protocol),
      destinationPort: hostPort,
      ...(hostIp === '' || hostIp === '0.0.0.0' ? {} : { destination: `${hostIp}/32` }),
    };
    return [
      // The pod's answers to its neighbours and to the machine itself must pass the machine again.
      { match: { ...match, source: network.subnet }, target: mark },
      { match: { ...match, source: '127.0.0.1/32' }, target: mark },
      { match, target: { kind: 'dnat', to: `${mapped.ip}:${containerPort}` } },
    ];
  });
  env.net.restore({
    nat: {
      [SET_MARK]: { rules: [{ comment: 'CNI portfwd masquerade mark', target: { kind: 'mark', or: MARK } }] },
      [MASQUERADE]: { rules: [{ match: { mark: { value: MARK, mask: MARK } }, target: { kind: 'masquerade' } }] },
      [chainOf(network, mapped)]: { rules: own },
      [DNAT]: { last: jumps(network, mapped) },
      PREROUTING: { last: [ENTRY] },
      OUTPUT: { last: [ENTRY] },
      POSTROUTING: {
        last: [{ comment: 'CNI portfwd requiring masquerade', target: { kind: 'jump', chain: MASQUERADE } }],
      },
    },
  });
}

export function unmapPorts(env: Env, network: PodNetwork, mapped: Mapped): void {
  if (!network.mapsPorts || (mapped.config.portMappings ?? []).length === 0) return;
  env.net.restore({ nat: { [DNAT]: { without: jumps(network, mapped) }, [chainOf(network, mapped)]: null } });
}
