// What a modelled server's settings say about its listener.
import type { Task } from '../../unix/task.ts';

const ADDRESS_FLAG = /^(?:runserver|--?(?:[bpS]|(?:web\.)?(?:addr|bind|listen)[\w-]*))$/;
const HOST_FLAG = /^--?(?:b|bind|bind_ip|bind-address)$/;

/** A server that is told to listen on loopback can't be reached by probes or Services. */
export function listenIp({ argv, env, name }: Task, port: number): string {
  const words = argv.flatMap((word) => word.split('='));
  const onlyLoopback = words.some((flag, i) => {
    const [host, ownPort] = (words[i + 1] ?? '').split(':');
    if (host !== '127.0.0.1' && host !== 'localhost') return false;
    if (ownPort !== undefined) return ownPort === String(port) && ADDRESS_FLAG.test(flag);
    // For most other programs, --host names the server that they connect to.
    if (flag === '--host') return name === 'flask' || name === 'uvicorn';
    return HOST_FLAG.test(flag);
  });
  return onlyLoopback ? '127.0.0.1' : env.ip;
}

/** Most models ignore their TLS settings, so any sign of such a setting means that the real program might serve HTTPS. */
export function mayServeTls({ argv, vars, fs }: Task, port: number): boolean {
  const settings = [...argv, ...vars.keys(), ...fs.mounts.map(({ containerPath }) => containerPath)];
  // Every container has KUBERNETES_SERVICE_PORT_HTTPS.
  return port % 1000 === 443 || settings.some((text) => /tls|ssl|cert|secure|(?<!SERVICE_PORT_)https/i.test(text));
}

const LOOPBACK = /^(?:127\.[\d.]+|::1|localhost)$/;

/** The address for a server whose configuration lists these. A Pod has only one besides loopback. */
export const bindIp = ({ env }: Task, addresses: readonly string[]): string =>
  addresses.every((address) => LOOPBACK.test(address.trim())) ? '127.0.0.1' : env.ip;
