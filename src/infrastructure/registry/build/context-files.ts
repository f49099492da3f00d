import { Glob } from '../../../lib/glob.ts';
import { DIRECTORY_MARK } from '../../../unix/attributes.ts';

/** The files that an argument of COPY names, by their path at the target. A folder's name is no part of it. */
export function matching(
  files: ReadonlyMap<string, string>,
  argument: string,
): { readonly isFolder: boolean; readonly found: readonly (readonly [string, string])[] } {
  const name = argument.replace(/^(?:\.?\/)+|\/+$/g, '').replace(/^\.$/, '');
  const all = [...files].filter(([path]) => !path.endsWith(DIRECTORY_MARK));
  const pattern = new Glob(name, 'paths');
  const single = all.filter(([path]) => pattern.test(path));
  if (single.length > 0)
    return { isFolder: false, found: single.map(([path, text]) => [path.split('/').at(-1) ?? '', text]) };
  const inside = all.flatMap(([path, text]): (readonly [string, string])[] => {
    if (name === '') return [[path, text]];
    const depth = name.split('/').length;
    const parts = path.split('/');
    return pattern.test(parts.slice(0, depth).join('/')) ? [[parts.slice(depth).join('/'), text]] : [];
  });
  return { isFolder: true, found: inside };
}
