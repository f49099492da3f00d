import type { CommandTable, Task } from '../../../unix/task.ts';
import type { Page, Visit } from '../../apps/service.ts';

/** A server's answers to programs, and the commands that ask it. */
export interface Protocol {
  answer(visit: Visit): Page | string | Promise<Page | string>;
  readonly commands: CommandTable;
  /** Runs beside the server. */
  begin?(task: Task): Promise<void>;
}
