import { describe, expect, it } from 'vitest';
import type { PodSpec } from '../types.gen.ts';
import type { Standard } from './index.ts';
import { violationsOf } from './index.ts';

const BASELINE: Standard = { level: 'baseline', version: undefined };
const RESTRICTED: Standard = { level: 'restricted', version: undefined };

function problems(standard: Standard, spec: Partial<PodSpec>, annotations: Record<string, string> = {}): string {
  return violationsOf(standard, { containers: [], ...spec }, { annotations })
    .map(({ reason, detail }) => `${reason} (${detail})`)
    .join(', ');
}

describe('the level "baseline"', () => {
  it.each<[string, Partial<PodSpec>]>([
    ['host namespaces (hostNetwork=true, hostPID=true)', { hostPID: true, hostNetwork: true }],
    ['hostPath volumes (volumes "a", "b")', { volumes: ['a', 'b'].map((name) => ({ name, hostPath: { path: '/' } })) }],
    [
      'hostPort (containers "a", "b" use hostPorts 80, 81)',
      {
        containers: [80, 81].map((hostPort, i) => ({ name: 'ab'.charAt(i), ports: [{ containerPort: 1, hostPort }] })),
      },
    ],
    [
      'non-default capabilities (container "a" must not include "NET_ADMIN" in securityContext.capabilities.add)',
      { containers: [{ name: 'a', securityContext: { capabilities: { add: ['CHOWN', 'NET_ADMIN'] } } }] },
    ],
    [
      'seLinuxOptions (pod and container "a" set forbidden securityContext.seLinuxOptions: types "x", "y"; role may not be set)',
      {
        securityContext: { seLinuxOptions: { type: 'y', role: 'r' } },
        containers: [{ name: 'a', securityContext: { seLinuxOptions: { type: 'x' } } }],
      },
    ],
    [
      'seccompProfile (pod must not set securityContext.seccompProfile.type to "Unconfined")',
      { securityContext: { seccompProfile: { type: 'Unconfined' } } },
    ],
    ['forbidden sysctls (kernel.msgmax)', { securityContext: { sysctls: [{ name: 'kernel.msgmax', value: '1' }] } }],
    [
      'forbidden sysctls (kernel.msgmax, net.core.somaxconn)',
      { securityContext: { sysctls: ['kernel.msgmax', 'net.core.somaxconn'].map((name) => ({ name, value: '1' })) } },
    ],
    [
      'procMount (container "a" must not set securityContext.procMount to "Unmasked")',
      { containers: [{ name: 'a', securityContext: { procMount: 'Unmasked' } }] },
    ],
  ])('forbids: %s', (text, spec) => expect(problems(BASELINE, spec)).toBe(text));

  it('allows what only later versions forbid', () => {
    const spec = { containers: [{ name: 'a', livenessProbe: { tcpSocket: { host: '127.0.0.1', port: 80 } } }] };
    expect(problems({ level: 'baseline', version: 33 }, spec)).toBe('');
    expect(problems({ level: 'baseline', version: 34 }, spec)).toBe(
      'probe or lifecycle host (container "a" uses probe or lifecycle host "127.0.0.1")',
    );
  });

  it('reads old annotations', () => {
    const key = 'container.apparmor.security.beta.kubernetes.io/a';
    expect(problems(BASELINE, {}, { [key]: 'unconfined' })).toBe(
      `forbidden AppArmor profile (annotation must not set AppArmor profile type to "${key}="unconfined"")`,
    );
  });
});

describe('the level "restricted"', () => {
  it('replaces weaker checks of the level "baseline"', () => {
    const spec = {
      securityContext: { runAsNonRoot: true, runAsUser: 0, seccompProfile: { type: 'RuntimeDefault' } },
      volumes: [{ name: 'v', hostPath: { path: '/' } }],
      containers: [
        {
          name: 'a',
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'], add: ['CHOWN'] } },
        },
      ],
    };
    expect(problems(RESTRICTED, spec)).toBe(
      [
        'unrestricted capabilities (container "a" must not include "CHOWN" in securityContext.capabilities.add)',
        'restricted volume types (volume "v" uses restricted volume type "hostPath")',
        'runAsUser=0 (pod must not set runAsUser=0)',
      ].join(', '),
    );
  });

  it('demands less of Windows pods', () => {
    expect(problems(RESTRICTED, { os: { name: 'windows' }, containers: [{ name: 'a' }] })).toBe(
      'runAsNonRoot != true (pod or container "a" must set securityContext.runAsNonRoot=true)',
    );
  });
});
