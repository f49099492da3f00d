import { FAILURE_CODES } from '../../../api/browser.ts';
import type { Command } from '../../../unix/task.ts';
import type { Laptop } from '../laptop.ts';

export const open =
  (laptop: Laptop): Command =>
  async (task) => {
    const browser = await task.wait(laptop.browser());
    const result = (await task.wait(browser.open(task.argv[1] ?? '', 'command')))?.result;
    if (result === undefined) return 1;
    if (result.kind === 'failure') await task.printError(`${FAILURE_CODES[result.reason] ?? result.reason}\n`);
    else await task.print(`${result.status}\n${result.kind === 'login' ? '' : result.text}\n`);
    return result.kind === 'failure' ? 1 : 0;
  };
