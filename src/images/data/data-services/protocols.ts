import { elasticsearch } from './elasticsearch.ts';
import { kafka } from './kafka.ts';
import { consul, etcd } from './key-values.ts';
import { minio } from './minio.ts';
import type { Protocol } from './protocol.ts';

export const PROTOCOLS = { consul, elasticsearch, etcd, kafka, minio } as const satisfies Readonly<
  Record<string, Protocol>
>;
