// Builds the package's contents: the page in dist/, and the command and the library in dist-node/.
// npm runs this script before it packs the project, also for an installation from git.
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildForNode } from './bundle.mjs';
import { ensureBuild, ensurePackages, fail, root } from './setup.mjs';

const outDir = join(root, 'dist-node');
const input = { cli: join(root, 'src/bin/cli.ts'), index: join(root, 'src/library/index.ts') };

/** npm also runs this script after it has installed the checkout's own packages. That needs no build. */
function installsOwnPackages() {
  const { npm_command: command, npm_config_local_prefix: project, npm_config_global: isGlobal } = process.env;
  if (command !== 'ci' && command !== 'install') return false;
  return isGlobal !== 'true' && project !== undefined && realpathSync(project) === root;
}

/** The library's public types need no other file than these two. */
async function writeDeclarations() {
  const { default: ts } = await import('typescript');
  for (const name of ['index', 'types']) {
    const source = readFileSync(join(dirname(input.index), `${name}.ts`), 'utf8');
    const { outputText, diagnostics } = ts.transpileDeclaration(source, {});
    if (diagnostics.length > 0) fail(ts.flattenDiagnosticMessageText(diagnostics[0].messageText, '\n'));
    writeFileSync(join(outDir, `${name}.d.ts`), outputText.replaceAll('./types.ts', './types.js'));
  }
}

if (!installsOwnPackages()) {
  ensurePackages();
  ensureBuild();
  await buildForNode({ ssr: true, outDir, license: { fileName: 'licenses.txt' }, rollupOptions: { input } });
  await writeDeclarations();
}
