import { networkInterfaces } from 'node:os';
import { renderUnicodeCompact } from 'uqr';
import { candidatesOf, chooseAddress, type Interfaces } from '../../class/relay/address.ts';
import { openClass, type ClassServer } from '../../class/relay/class-server.ts';
import { parsePort } from '../command.ts';

const DEFAULT_PORT = 4180;
const HOST_NAME = /^([a-z\d-]+\.)*[a-z][a-z\d-]*$/i;

export interface StartedClass {
  readonly server: ClassServer;
  /** For the teacher's terminal. */
  readonly text: string;
}

/** Opens the students' server. It takes any free port if the user names none and the default is in use. */
export async function startClass(site: string, flags: ReadonlyMap<string, string>): Promise<StartedClass> {
  const interfaces = networkInterfaces();
  const address = chooseAddress(flags.get('class-address'), interfaces);
  const [name, port] = [flags.get('class-name'), flags.get('class-port')];
  if (name !== undefined && !HOST_NAME.test(name))
    throw new Error(`--class-name must be a host name such as teacher.example.edu: got ${name}`);
  const open = (at: number): Promise<ClassServer> => openClass({ site, address, name, port: at });
  const server = await (port === undefined
    ? open(DEFAULT_PORT).catch(() => open(0))
    : open(parsePort(port)).catch((error: unknown) => {
        const isInUse = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE';
        throw isInUse ? new Error(`port ${port} is in use: choose another with --class-port`) : error;
      }));
  return { server, text: announcement(server, address, interfaces) };
}

function announcement({ invitation, port }: ClassServer, bound: string, interfaces: Interfaces): string {
  const others = candidatesOf(interfaces).filter(({ address }) => address !== bound);
  const isLoopback = /^(127\.|::1$)/.test(bound);
  return [
    '',
    `Students open ${invitation.address} and type the code ${invitation.code}, or scan:`,
    qrCode(invitation.link),
    `Direct link: ${invitation.link}`,
    '',
    isLoopback
      ? `Only this computer can reach ${bound}.`
      : `If a firewall asks, allow incoming TCP connections to port ${port} for ${process.execPath}.`,
    ...others.map(({ address, name }) => `For students on the ${name} network: --class-address ${address}`),
    'Students receive everything you type in the page or send with kubectl, so never use real passwords or tokens.',
    'The class uses plain HTTP, so others on the network can read and alter its traffic.',
  ].join('\n');
}

/** The characters draw the light squares, so the code needs white on black in every terminal. */
function qrCode(link: string): string {
  const lines = renderUnicodeCompact(link, { border: 2 }).split('\n');
  return lines.map((line) => (process.stdout.isTTY ? `\x1b[97;40m${line}\x1b[0m` : line)).join('\n');
}
