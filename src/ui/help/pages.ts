// Help has its own list of pages, so it leaves out the manual's index.
const TEXTS = import.meta.glob<string>(['../../../docs/*.md', '!../../../docs/README.md', '../../../CHANGELOG.md'], {
  query: '?raw',
  import: 'default',
  eager: true,
});
const PICTURES = import.meta.glob<string>('../../../docs/pictures/*.webp', {
  query: '?url',
  import: 'default',
  eager: true,
});

export const pictureOf = (href: string): string | undefined => PICTURES[`../../../docs/${href}`];

export interface HelpPage {
  /** The file in docs/. */
  readonly file: string;
  readonly title: string;
  readonly text: string;
}

function manualPage(name: string): HelpPage {
  const text = TEXTS[`../../../docs/${name}.md`] ?? '';
  return { file: `${name}.md`, title: /^# (.*)/.exec(text)?.[1] ?? name, text };
}

export const CHANGELOG: HelpPage = {
  file: '../CHANGELOG.md',
  title: 'Changelog',
  text: (TEXTS['../../../CHANGELOG.md'] ?? '').replaceAll('](docs/', ']('),
};

interface HelpSection {
  readonly heading: string;
  readonly pages: readonly HelpPage[];
}

const REFERENCE = [
  'glossary',
  'curricula',
  'interface',
  'accessibility',
  'terminal-reference',
  'saved-runs',
  'teaching-reference',
  'lesson-format',
  'drill-reference',
  'command',
  'image-list',
  'javascript',
  'load',
  'gateway-api',
  'extending',
  'admission',
  'settings',
  'versions',
  'limits',
  'performance',
];

/** The manual, grouped by reader as in docs/README.md. */
export const SECTIONS: readonly HelpSection[] = [
  {
    heading: 'Getting started',
    pages: ['page', 'faults', 'experiments', 'browser', 'terminal', 'local-clusters', 'docker', 'helm'].map(manualPage),
  },
  {
    heading: 'Learning',
    pages: ['lessons', 'exam', 'kubeadm', 'cutaways', 'why'].map(manualPage),
  },
  {
    heading: 'Teaching',
    pages: ['teaching', 'lab-sheets', 'single-file', 'class', 'homework', 'write-a-lesson'].map(manualPage),
  },
  { heading: 'Testing your manifests', pages: ['drills', 'snapshots', 'images', 'real-clients'].map(manualPage) },
  { heading: 'Reference', pages: [...REFERENCE.map(manualPage), CHANGELOG] },
];

export const PAGES: readonly HelpPage[] = SECTIONS.flatMap(({ pages }) => pages);

/** A page, or one of its headings. */
export interface Place {
  readonly file: string;
  readonly anchor?: string | undefined;
  /** Skips this many headings with the same anchor. */
  readonly repeat?: number;
  /** The words of the search that led here. */
  readonly words?: readonly string[];
}

/** The target of a link in the page `from`. Undefined: the manual does not have it. */
export function placeOf(href: string, from: string): Place | undefined {
  const [name = '', anchor] = href.split('#');
  const page = PAGES.find(({ file }) => file === (name || from));
  return page && { file: page.file, anchor };
}
