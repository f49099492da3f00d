import { formatMicroTime } from '../../lib/time.ts';
import type { EtcdctlIo } from './contract.ts';

/** etcdctl logs to the standard error, as etcd does. */
export function log(io: EtcdctlIo, level: 'info' | 'warn', fields: Readonly<Record<string, string | number>>): void {
  io.stderr(`${JSON.stringify({ level, ts: formatMicroTime(io.now()), ...fields })}\n`);
}
