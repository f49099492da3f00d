import { Glob } from '../../../lib/glob.ts';
import { HelmError } from '../errors.ts';

const DEFAULT_RULE = 'templates/.?*';

/** Unlike in .gitignore, `!pattern` brings nothing back. It ignores everything that doesn't match. */
export function parseHelmignore(text: string): (path: string, isFolder: boolean) => boolean {
  const lines = text.split('\n').map((line) => line.trim());
  const rules = [...lines.filter((line) => line !== '' && !line.startsWith('#')), DEFAULT_RULE].map((line) => {
    if (line.includes('**')) throw new HelmError('double-star (**) syntax is not supported');
    const pattern = line.replace(/^!|\/$/g, '');
    const glob = new Glob(pattern.replace(/^\//, ''), 'paths');
    return (path: string, isFolder: boolean): boolean => {
      const subject = pattern.includes('/') ? path : path.slice(path.lastIndexOf('/') + 1);
      const matches = (isFolder || !line.endsWith('/')) && glob.test(subject);
      return line.startsWith('!') ? !matches : matches;
    };
  });
  return (path, isFolder) => rules.some((ignores) => ignores(path, isFolder));
}
