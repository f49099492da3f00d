import type { CommandTable } from '../../unix/task.ts';


/** An image's executables and files. */
export interface ImageContent {
  readonly commands: CommandTable;
  readonly files?: Readonly<Record<string, string>>;
  /** The user of its server in /etc/passwd: `mysql:999`. */
  readonly account?: string;
  /** Commands that start a stand-in instead of a program. */
  readonly standIns?: readonly string[];
}
