import { lateCommand } from '../late-command.ts';
import type { Command, CommandTable } from '../task.ts';
import { ifconfig } from './interfaces.ts';
import { ip, podIp } from './ip.ts';
import { bindLookup, nslookup } from './name-lookup.ts';
import { ping } from './ping.ts';
import { checked, withCheckedOptions } from './usage/checked.ts';

const linux = (name: 'nc' | 'ping'): Command => lateCommand(async () => (await import('./linux-network.ts'))[name]);

/** Ubuntu and images for network tests have these programs instead of BusyBox's. */
export const LINUX_NETWORK_COMMANDS: CommandTable = withCheckedOptions({ nc: linux('nc'), ping: linux('ping') });

export const NETWORK_COMMANDS: CommandTable = {
  ifconfig,
  ip: checked('ip', ip),
  nc: checked(
    'nc',
    lateCommand(async () => (await import('./netcat.ts')).nc),
  ),
  netstat: lateCommand(async () => (await import('./netstat.ts')).netstat),
  nslookup,
  ping: checked('ping', ping),
  ss: lateCommand(async () => (await import('./netstat.ts')).ss),
  telnet: lateCommand(async () => (await import('./telnet.ts')).telnet),
  wget: lateCommand(async () => (await import('./wget.ts')).wget),
};

export const getent = lateCommand(async () => (await import('./getent.ts')).getent);

export const CURL_COMMANDS: CommandTable = {
  curl: lateCommand(async () => (await import('./curl.ts')).curl),
};
/** Of BIND and iproute2. */
export const DNS_COMMANDS: CommandTable = {
  dig: lateCommand(async () => (await import('./dig.ts')).dig),
  getent,
  host: lateCommand(async () => (await import('./dig.ts')).host),
  ip: checked('ip', podIp),
  nslookup: bindLookup,
};
