import { shellWord } from '../../lib/shell-word.ts';
import type { Files } from '../session/laptop-files.ts';

const MAX_RELEASE_NAME = 53;

/** The command that installs the outermost chart among these files, if there is one. */
export async function installCommand(files: Files): Promise<string | undefined> {
  const candidates = [...files].filter(([path]) => /(?:^|\/)Chart\.yaml$|\.tgz$|\.tar\.gz$/.test(path));
  for (const [path, content] of candidates.sort(([a], [b]) => a.split('/').length - b.split('/').length)) {
    const metadata = path.endsWith('gz') ? await archivedMetadata(content) : content;
    const name = /^name: *["']?([a-z\d]+(?:-[a-z\d]+)*)/im.exec(metadata)?.[1];
    if (name === undefined || /^type: *["']?library/m.test(metadata)) continue;
    const release = name.toLowerCase().slice(0, MAX_RELEASE_NAME).replace(/-$/, '');
    const chart = path.replace(/\/?Chart\.yaml$/, '');
    return `helm install ${release} ~/${chart && shellWord(chart)}`;
  }
  return undefined;
}

/** Empty if the archive holds something other than a chart. */
async function archivedMetadata(archive: string): Promise<string> {
  // The build puts both into one file with Helm's chart engine, which a first visit must not download.
  const [{ unpackChart }, { HelmError }] = await Promise.all([
    import('../../cli/helm/chart/archive.ts'),
    import('../../cli/helm/errors.ts'),
  ]);
  try {
    return unpackChart(archive).get('Chart.yaml') ?? '';
  } catch (error) {
    if (!(error instanceof HelmError)) throw error;
    return '';
  }
}
