import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { textToBytes } from '../../lib/byte-text.ts';
import { emitYaml } from '../../lib/yaml/index.ts';
import { gzipText } from '../../unix/commands/gzip.ts';
import { packTar } from '../../unix/tar.ts';
import { CHARTS } from './charts.ts';

const PUBLISHED = '2025-12-01T00:00:00Z';

function publish(): Map<string, string> {
  const served = new Map<string, string>();
  const entries: Record<string, object[]> = {};
  for (const { metadata, files } of CHARTS) {
    const { name, version } = metadata;
    const contents = Object.entries({ 'Chart.yaml': emitYaml(metadata), ...files });
    const archive = gzipText(packTar(contents.map(([path, text]) => ({ name: `${name}/${path}`, text }))));
    const file = `${name}-${version}.tgz`;
    const digest = bytesToHex(sha256(textToBytes(archive)));
    served.set(`/${file}`, archive);
    (entries[name] ??= []).push({ ...metadata, created: PUBLISHED, digest, urls: [file] });
  }
  return served.set('/index.yaml', emitYaml({ apiVersion: 'v1', entries, generated: PUBLISHED }));
}

/** The index and the archives of the Helm repository, by URL path. */
export const REPOSITORY_FILES: ReadonlyMap<string, string> = publish();
