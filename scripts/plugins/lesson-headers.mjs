// A Vite plugin: `NAME.md?header` gives the header of a lesson, so that the list of lessons loads none of their texts.
import { readFile } from 'node:fs/promises';

export function lessonHeaders() {
  return {
    name: 'kubarium-lesson-headers',
    load: {
      filter: { id: /\.md\?header$/ },
      async handler(id) {
        const path = id.replace('?header', '');
        this.addWatchFile(path);
        const [header = ''] = /^---[\s\S]*?\n---\r?\n/.exec(await readFile(path, 'utf8')) ?? [];
        return `export default ${JSON.stringify(header)};`;
      },
    },
  };
}
