// A Vite plugin that lets the list of lessons load none of their texts. `NAME.md?header` gives a lesson's header, and `NAME.md?terms` the
// words that the search should find it by.
import { readFile } from 'node:fs/promises';

/** Headings, bold text, inline code, and names such as ClusterIP. */
const TERM = /^## .*|\*\*.+?\*\*|`[^`\n]+`|\b[A-Za-z]+[A-Z]\w*/gm;

const PARTS = {
  header: (text) => /^---[\s\S]*?\n---\r?\n/.exec(text)?.[0] ?? '',
  terms(text) {
    const terms = (text.match(TERM) ?? []).join(' ').toLowerCase();
    return [...new Set(terms.match(/[a-z][a-z-]{2,}/g))].join(' ');
  },
};

export function lessonHeaders() {
  return {
    name: 'kubarium-lesson-headers',
    load: {
      filter: { id: /\.md\?(?:header|terms)$/ },
      async handler(id) {
        const [path, part] = id.split(/\?(?=\w+$)/);
        this.addWatchFile(path);
        return `export default ${JSON.stringify(PARTS[part](await readFile(path, 'utf8')))};`;
      },
    },
  };
}
