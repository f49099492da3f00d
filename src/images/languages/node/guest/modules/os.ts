import { KERNEL_RELEASE } from '../../../../../sim/hardware.ts';
import { host } from '../host.ts';
import { missing } from '../missing.ts';
import { process } from '../process.ts';

const address = (ip: string, netmask: string, bits: number, internal: boolean) => [
  { address: ip, netmask, family: 'IPv4', mac: '00:00:00:00:00:00', internal, cidr: `${ip}/${bits}` },
];

function userInfo() {
  const { uid, gid } = host.system();
  const accounts = host.fileKind('/etc/passwd') === 'file' ? host.readFile('/etc/passwd').split('\n') : [];
  const account = accounts.map((line) => line.split(':')).find((fields) => fields[2] === String(uid));
  if (account === undefined)
    throw Object.assign(new Error('uv_os_get_passwd returned ENOENT'), { code: 'ERR_SYSTEM_ERROR' });
  return { uid, gid, username: account[0], homedir: account[5], shell: account[6] };
}

export const api = {
  ...missing('os', 'getPriority loadavg setPriority version'),
  EOL: '\n',
  devNull: '/dev/null',
  arch: () => process.arch,
  platform: () => process.platform,
  type: () => 'Linux',
  machine: () => 'x86_64',
  endianness: () => 'LE',
  release: () => KERNEL_RELEASE,
  hostname: () => host.system().hostname,
  homedir: () => process.env['HOME'] ?? userInfo().homedir,
  tmpdir: () => process.env['TMPDIR'] ?? '/tmp',
  uptime: () => host.system().uptime,
  totalmem: () => host.system().totalMemory,
  freemem: () => host.system().freeMemory,
  availableParallelism: () => host.system().cores,
  cpus: () => Array.from({ length: host.system().cores }, () => ({ model: 'Simulated core', speed: 0 })),
  networkInterfaces: () => ({
    lo: address('127.0.0.1', '255.0.0.0', 8, true),
    eth0: address(host.system().ip, '255.255.255.0', 24, false),
  }),
  userInfo,
};
