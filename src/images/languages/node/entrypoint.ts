import { isProgram } from '../../../unix/program-file.ts';
import { lookUp, type Command } from '../../../unix/task.ts';
import { execInPlace } from '../../common/server.ts';

/** Puts `node` before a first argument that is no program. Source: nodejs/docker-node, docker-entrypoint.sh. */
export const entrypoint: Command = (task) => {
  const { fs, context, cwd, vars } = task;
  const args = task.argv.slice(1);
  const [first = '-'] = args;
  const path = task.path(first);
  // The text and the name must tell if the mode is unknown.
  const isSource =
    first.includes('/') &&
    fs.isFile(path) &&
    fs.knownMode(path) === undefined &&
    !isProgram(fs.head(path)) &&
    !first.endsWith('.sh');
  const found = lookUp(context.commands, fs, first, cwd, { path: vars.get('PATH') });
  return execInPlace(task, isSource || 'error' in found ? ['node', ...args] : args);
};
