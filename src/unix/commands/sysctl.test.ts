import { expect, it } from 'vitest';
import { runScript } from '../shell/run-script.testing.ts';

it.each([
  ['sysctl -w net.netfilter.nf_conntrack_max=131072', 'net.netfilter.nf_conntrack_max = 131072\n', ''],
  ['echo 0 > /proc/sys/net/ipv4/ip_forward; sysctl -n net/ipv4/ip_forward', '0\n', ''],
  ['echo 1 2 3 | tee /proc/sys/net/ipv4/tcp_rmem; cat /proc/sys/net/ipv4/tcp_rmem', '1 2 3\n1\t2\t3\n', ''],
  [
    'printf "vm.swappiness = 1\\n-no.key = 1\\n" > f; sysctl -p f; sysctl --load=f',
    'vm.swappiness = 1\n'.repeat(2),
    '',
  ],
  [
    'mkdir -p /etc/sysctl.d /run/sysctl.d; echo vm.swappiness=1 > /etc/sysctl.d/1.conf; echo vm.swappiness=2 > /run/sysctl.d/2.conf; sysctl -q --system; sysctl -n vm.swappiness',
    '2\n',
    '',
  ],
  ['sysctl -N kernel.keys', 'kernel.keys.root_maxbytes\nkernel.keys.root_maxkeys\n', ''],
  ['sysctl vm.swapiness=1', '', 'sysctl: cannot stat /proc/sys/vm/swapiness: No such file or directory\n'],
  [
    'f=/proc/sys/kernel/hostname; read a < $f; [ -f $f -a $a = $(hostname) -a $a = $(cat $f) ] && echo same',
    'same\n',
    '',
  ],
  ['sysctl -n kernel.ostype', 'Linux\n', ''],
  ['u=/proc/sys/kernel/random/uuid; cat $u $u | uniq | grep -c -- -4...-8', '2\n', ''],
  ['cat /proc/sys/kernel/sem /proc/net/tcp /proc/self/limits 2>&1 | grep -c "Kubarium does not simulate"', '3\n', ''],
  ['sysctl kernel.sem', '', 'sysctl: Kubarium does not simulate the parameter kernel.sem\n'],
  [
    'sysctl -q net.ipv4.conf.eth0.proxy_arp=1; sysctl -n net.ipv4.conf.eth0.proxy_arp',
    '1\n',
    'sysctl: Kubarium does not simulate the parameter net.ipv4.conf.eth0.proxy_arp. It has no effect.\n',
  ],
])('%s', async (script, out, err) => {
  expect(await runScript(script)).toMatchObject({ out, err });
});
