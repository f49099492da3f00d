import type { Call } from './etcd-server.ts';

/** Answers one request. `body` is the parsed request. */
export type Method = (body: Record<string, unknown>, call: Call, size: number) => void;
