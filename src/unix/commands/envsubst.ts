import { readAll } from '../pipe.ts';
import type { Command } from '../task.ts';

/** Replaces `$NAME` and `${NAME}`. An argument such as `'$HOST $PORT'` limits the names. */
export const envsubst: Command = async (task) => {
  const [only] = task.argv.slice(1);
  const names = only === undefined ? undefined : new Set([...only.matchAll(/\$\{?(\w+)/g)].map(([, name]) => name));
  const text = await task.wait(readAll(task.stdin));
  await task.print(
    text.replace(/\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g, (all, braced?: string, plain?: string) => {
      const name = braced ?? plain ?? '';
      return names?.has(name) === false ? all : (task.vars.get(name) ?? '');
    }),
  );
  return 0;
};
