import { shellWord } from '../../lib/shell-word.ts';
import { chartFileOf, isValuesFile } from './chart-file.ts';

export const KUSTOMIZATIONS = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

export const isJavaScript = (path: string): boolean => /\.[cm]?js$/.test(path);

const describesImage = (text: string): boolean => /^image:/m.test(text) && !/^kind:/m.test(text);

/**
 * The command of the editor's button Apply. A file that the kustomization beside it names is applied with its whole folder.
 * Undefined: the file is code or input for Helm, and no kustomization uses it.
 */
export function applyCommand(path: string, files: ReadonlyMap<string, string>): string | undefined {
  const start = path.lastIndexOf('/') + 1;
  const [folder, name] = [path.slice(0, start), path.slice(start)];
  const kustomization = KUSTOMIZATIONS.map((each) => files.get(folder + each) ?? '').join('\n');
  const words = kustomization.replaceAll(/#.*/g, '').split(/[\s,=[\]{}'"]+(?:\.\/)?/);
  if (KUSTOMIZATIONS.includes(name) || words.includes(name))
    return `kubectl apply -k ${shellWord(folder.slice(0, -1) || '.')}`;
  if (chartFileOf(path, files) !== undefined || isValuesFile(path, files) || name === '.helmignore') return undefined;
  if (/\.ya?ml$/.test(name) && describesImage(files.get(path) ?? '')) return `docker push ${shellWord(path)}`;
  return isJavaScript(path) || /^Dockerfile(\.(?!ya?ml$|json$).*)?$/.test(name)
    ? undefined
    : `kubectl apply -f ${shellWord(path)}`;
}
