import type { CallReply } from '../protocol.ts';
import { cryptoCalls } from './crypto.ts';
import { fileCalls } from './files.ts';
import { httpClientCalls } from './http-requests.ts';
import { httpServerCalls } from './http-servers.ts';
import { kubernetesCalls } from './kubernetes.ts';
import { GuestError, type NodeProcess } from './process.ts';
import { systemCalls } from './system.ts';
import { zoneCalls } from './time-zones.ts';

/** All functions that the guest can call. */
const FAMILIES: readonly ((process: NodeProcess) => object)[] = [
  cryptoCalls,
  fileCalls,
  httpClientCalls,
  httpServerCalls,
  kubernetesCalls,
  systemCalls,
  zoneCalls,
];

/** Returns the function that answers the calls of one process. Requests and answers are JSON. */
export function callsOf(process: NodeProcess): (request: string) => string {
  const calls = new Map<unknown, unknown>(FAMILIES.flatMap((family) => Object.entries(family(process))));
  const answer = (request: string): CallReply => {
    try {
      const [name, ...args]: readonly unknown[] = JSON.parse(request);
      const call = calls.get(name);
      if (typeof call !== 'function') throw new TypeError();
      return { value: call(...args) };
    } catch (error) {
      if (error instanceof GuestError) return { error: error.message, fields: error.fields };
      if (![TypeError, RangeError, SyntaxError].some((type) => error instanceof type)) throw error;
      // Each browser describes these errors differently.
      return { error: 'An argument is invalid', fields: { code: 'ERR_INVALID_ARG_VALUE' } };
    }
  };
  return (request) => JSON.stringify(answer(request));
}
