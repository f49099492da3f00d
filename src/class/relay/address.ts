import { isIP } from 'node:net';

/** The part of `os.networkInterfaces()` that the choice needs. */
export type Interfaces = Readonly<
  Record<
    string,
    readonly { readonly address: string; readonly family: string; readonly internal: boolean }[] | undefined
  >
>;

export interface Candidate {
  readonly address: string;
  /** The interface. */
  readonly name: string;
}

/** Bridges of containers and virtual machines, and tunnels. Students rarely reach them. */
const VIRTUAL =
  /^(docker|br-|bridge|veth|virbr|vmnet|vbox|cni|flannel|podman|lx[cd]|u?tun|tap|wg|tailscale|zt)|vmware|virtualbox|vpn/i;
const PRIVATE = /^(10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.)/;
/** A computer gives itself such an address when it finds no network. */
const LINK_LOCAL = /^169\.254\./;

/** The IPv4 addresses at which students may reach this computer, the most likely one first. */
export function candidatesOf(interfaces: Interfaces): readonly Candidate[] {
  const rank = ({ name, address }: Candidate): number => (VIRTUAL.test(name) ? 2 : 0) + (PRIVATE.test(address) ? 0 : 1);
  return Object.entries(interfaces)
    .flatMap(([name, all = []]) =>
      all
        .filter(({ address, family, internal }) => family === 'IPv4' && !internal && !LINK_LOCAL.test(address))
        .map(({ address }) => ({ name, address })),
    )
    .sort((a, b) => rank(a) - rank(b));
}

/** The address to which the class's server binds. Throws an error with a message for the user. */
export function chooseAddress(wanted: string | undefined, interfaces: Interfaces): string {
  const candidates = candidatesOf(interfaces);
  if (wanted === undefined) {
    const [best] = candidates;
    if (best !== undefined) return best.address;
    throw new Error(
      'this computer is not on a network: connect it, or try a class locally with --class-address 127.0.0.1',
    );
  }
  const own = Object.values(interfaces).flatMap((all = []) => all.map(({ address }) => address));
  if (own.includes(wanted)) return wanted;
  const choices = [...candidates.map(({ address }) => address), '127.0.0.1'].join(', ');
  throw new Error(`--class-address must be one of this computer's addresses (${choices}): got ${wanted}`);
}

/** The value of the header `Host` that browsers send to this address or name. */
export function hostOf(name: string, port: number): string {
  return new URL(`http://${isIP(name) === 6 ? `[${name}]` : name}:${port}`).host;
}
