// NodeLocal DNSCache: a name server on each machine, at the address that pods ask anyway. Models kubernetes/dns/cmd/node-cache.
import { checked } from '../../client/command-line/checked.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import type { Rule, TableChanges } from '../../sim/env.ts';
import { coredns } from './coredns.ts';
import { SETTINGS } from './settings.ts';

const TEMPLATE = '/etc/coredns/Corefile.base';

export const nodeCache = checked({ ...SETTINGS, component: 'node-cache', flags: 'conf localip upstreamsvc' }, (env) => {
  const flags = parseFlags(argvOf(env.args));
  const flag = (name: string, fallback: string): string => flags.get(name) ?? fallback;
  const addresses = flag('localip', '')
    .split(',')
    .filter((ip) => ip !== '');
  const path = flag('conf', '/etc/Corefile');
  const service = flag('upstreamsvc', 'kube-dns').toUpperCase().replaceAll('-', '_');
  const variables = env.args['env'] as Readonly<Record<string, string>> | undefined;
  const upstream = variables?.[`${service}_SERVICE_HOST`] ?? '';
  const log = (text: string): void => env.print(`[INFO] ${text}\n`);
  log('Starting node-cache image: 1.26.4');
  log(`Using Corefile ${path}`);
  const text = (env.disk.read(TEMPLATE) ?? '')
    .replaceAll('__PILLAR__CLUSTER__DNS__', upstream)
    .replaceAll('__PILLAR__UPSTREAM__SERVERS__', '/etc/resolv.conf');
  env.disk.write(path, text);
  log('Updated Corefile with 0 custom stubdomains and upstream servers /etc/resolv.conf');
  log(`Using config file:\n${text}`);
  for (const ip of addresses) env.net.addAddress(ip, 'machine');
  env.net.restore(untranslated(addresses, 'first'));
  coredns({
    ...env,
    args: { ...env.args, argv: ['-conf', path] },
    exit(code) {
      // After a crash, both stay, and the machine's pods get no answers until the next start.
      env.net.restore(untranslated(addresses, 'without'));
      for (const ip of addresses) env.net.releaseAddress(ip);
      env.exit(code);
    },
  });
});

/** Packets to these addresses skip the translation of Services. The real program sets NOTRACK in the table raw for this. */
function untranslated(addresses: readonly string[], how: 'first' | 'without'): TableChanges {
  const rules = addresses.flatMap((ip) =>
    (['udp', 'tcp'] as const).map((protocol): Rule => ({
      match: { destination: `${ip}/32`, protocol, destinationPort: 53 },
      comment: 'NodeLocal DNS Cache: skip conntrack',
      target: { kind: 'accept' },
    })),
  );
  const change = how === 'first' ? { first: rules } : { without: rules };
  return { nat: { PREROUTING: change, OUTPUT: change } };
}
