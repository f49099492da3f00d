// Vite lists only the packages of the page in licenses.txt. These plugins add the packages that only workers contain.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The folders of the packages in all workers. */
const folders = new Set();

export function collectLicenses() {
  return {
    name: 'collect-licenses',
    generateBundle(_, bundle) {
      for (const id of Object.values(bundle).flatMap(({ moduleIds = [] }) => moduleIds)) {
        const [folder] = /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll('\\', '/')) ?? [];
        if (folder !== undefined) folders.add(folder);
      }
    },
  };
}

export function addLicenses(fileName) {
  return {
    name: 'add-licenses',
    generateBundle: {
      order: 'post',
      handler(_, { [fileName]: list }) {
        for (const folder of [...folders].sort()) {
          const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
          const file = readdirSync(folder).find((one) => /^licen[cs]e/i.test(one));
          const text = file === undefined ? '' : `\n${readFileSync(join(folder, file), 'utf8').trim()}\n`;
          const heading = `\n## ${name} - ${version}`;
          if (!list.source.includes(heading)) list.source += `${heading} (${license})\n${text}`;
        }
      },
    },
  };
}
