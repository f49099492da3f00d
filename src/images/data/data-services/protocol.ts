import type { CommandTable, Task } from '../../../unix/task.ts';
import type { Page, Visit } from '../../apps/service.ts';
import { elasticsearch } from './elasticsearch.ts';
import { kafka } from './kafka.ts';
import { consul, etcd } from './key-values.ts';
import { minio } from './minio.ts';

/** A server's answers to programs, and the commands that ask it. */
export interface Protocol {
  answer(visit: Visit): Page | string | Promise<Page | string>;
  readonly commands: CommandTable;
  /** Runs beside the server. */
  begin?(task: Task): Promise<void>;
}

export const PROTOCOLS = { consul, elasticsearch, etcd, kafka, minio } as const satisfies Readonly<
  Record<string, Protocol>
>;
