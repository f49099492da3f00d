import { toCivil } from '../../../lib/time.ts';
import type { Command } from '../../../unix/task.ts';
import { parseInterval } from '../../../unix/commands/interval.ts';
import { flag } from '../../common/server.ts';

const METHODS = ['GET', 'POST', 'PUT'];
const NAMESPACES = ['kube-system', 'default', 'ns'];
const LETTERS = 'bcdfghjklmnpqrstvwxz2456789';

/** Prints lines that look like those of an API server, evenly over the given time. */
export const logsGenerator: Command = async (task) => {
  const { random } = task.env;
  const total = Number(flag(task, 'log-lines-total', flag(task, 't', '0')));
  const duration = parseInterval(flag(task, 'run-duration', flag(task, 'd', '0'))) ?? 0;
  const two = (n: number): string => String(n).padStart(2, '0');
  const log = (level: string, place: string, text: string): Promise<void> => {
    const { month, day, hour, minute, second, microsecond } = toCivil(task.env.now());
    const time = `${two(month)}${two(day)} ${two(hour)}:${two(minute)}:${two(second)}.${String(microsecond).padStart(6, '0')}`;
    return task.printError(`${level}${time} ${String(task.pid).padStart(7)} ${place}] ${text}\n`);
  };
  if (!(total > 0)) {
    await log('F', 'logs_generator.go:67', `Invalid total number of lines: ${total}`);
    return 255;
  }
  if (duration <= 0) {
    await log('F', 'logs_generator.go:71', 'Invalid duration: 0s');
    return 255;
  }
  const pick = (words: readonly string[]): string => words[random.below(words.length)] ?? '';
  for (let line = 0; line < total; line++) {
    const pod = Array.from({ length: 3 + random.below(2) }, () => LETTERS[random.below(LETTERS.length)]).join('');
    const url = `/api/v1/namespaces/${pick(NAMESPACES)}/pods/${pod}`;
    await log('I', 'logs_generator.go:76', `${line} ${pick(METHODS)} ${url} ${200 + random.below(400)}`);
    await task.sleep(Math.floor(duration / total));
  }
  return 0;
};
