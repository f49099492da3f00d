import { Glob } from '../../../../lib/glob.ts';
import type { Context } from '../../command.ts';
import { str } from '../../object.ts';
import type { Obj } from '../../server.ts';

/** Whether --containers selects this container. */
export function chosen(context: Context, container: Obj): boolean {
  const pattern = context.flags.string('containers');
  return new Glob(pattern.replace(/[?[\\]/g, '\\$&')).test(str(container, 'name'));
}
