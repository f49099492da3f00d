import { shellWord } from '../../lib/shell-word.ts';
import { chartFileOf, isValuesFile } from './chart-file.ts';

export const KUSTOMIZATIONS = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

export const isJavaScript = (path: string): boolean => /\.[cm]?js$/.test(path);

/** Files of kind, k3d, kubeadm and the components look like manifests, but no API server serves their groups. */
const TOOL_CONFIG =
  /^apiVersion: *["']?(?:kind\.x-k8s\.io|k3d\.io|skaffold|(?:kubeadm|audit|apiserver|\w+\.config)\.k8s\.io)\//m;

const describesImage = (text: string): boolean => /^image:/m.test(text) && !/^kind:/m.test(text);

/**
 * The command of the editor's button Apply. A file that the kustomization beside it names is applied with its whole folder.
 * Undefined: the file is no manifest, and no kustomization uses it.
 */
export function applyCommand(
  path: string,
  files: ReadonlyMap<string, string>,
  text = files.get(path) ?? '',
): string | undefined {
  const start = path.lastIndexOf('/') + 1;
  const [folder, name] = [path.slice(0, start), path.slice(start)];
  const kustomization = KUSTOMIZATIONS.map((each) => files.get(folder + each) ?? '').join('\n');
  const words = kustomization.replaceAll(/#.*/g, '').split(/[\s,=[\]{}'"]+(?:\.\/)?/);
  if (KUSTOMIZATIONS.includes(name) || words.includes(name))
    return `kubectl apply -k ${shellWord(folder.slice(0, -1) || '.')}`;
  if (chartFileOf(path, files) !== undefined || isValuesFile(path, files) || name === '.helmignore') return undefined;
  if (/\.ya?ml$/.test(name) && describesImage(text)) return `docker push ${shellWord(path)}`;
  return isManifest(name, text) ? `kubectl apply -f ${shellWord(path)}` : undefined;
}

/** An unfinished manifest counts too, because kubectl's error tells what it lacks. */
function isManifest(name: string, text: string): boolean {
  const content = text.replaceAll(/^[ \t]*(?:#.*|---)/gm, '').trim();
  if (TOOL_CONFIG.test(content) || /^kind: *["']?Config["']?\s*$/m.test(content)) return false;
  if (!/\.(?:ya?ml|json)$/i.test(name)) return /^(?:apiVersion|kind):/.test(content);
  return content === '' || /\b(?:apiVersion|kind|metadata|spec)["']?[ \t]*:/i.test(content);
}
