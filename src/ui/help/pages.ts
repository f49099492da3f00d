const TEXTS = import.meta.glob<string>(['../../../docs/*.md', '../../../CHANGELOG.md'], {
  query: '?raw',
  import: 'default',
  eager: true,
});
const PICTURES = import.meta.glob<string>('../../../docs/pictures/*.png', {
  query: '?url',
  import: 'default',
  eager: true,
});

export const pictureOf = (href: string): string | undefined => PICTURES[`../../../docs/${href}`];

const ORDER =
  'page cutaways branches why drills lessons lesson-format teaching homework curricula class faults load charts terminal gateway-api images image-list javascript extending admission saved-runs real-clients limits settings performance';

export interface HelpPage {
  /** The file in docs/. */
  readonly file: string;
  readonly title: string;
  readonly text: string;
}

const MANUAL: readonly HelpPage[] = ORDER.split(' ').map((name) => {
  const text = TEXTS[`../../../docs/${name}.md`] ?? '';
  return { file: `${name}.md`, title: /^# (.*)/.exec(text)?.[1] ?? name, text };
});

export const CHANGELOG: HelpPage = {
  file: '../CHANGELOG.md',
  title: 'Changelog',
  text: (TEXTS['../../../CHANGELOG.md'] ?? '').replaceAll('](docs/', ']('),
};

export const PAGES: readonly HelpPage[] = [...MANUAL, CHANGELOG];

/** A page, or one of its headings. */
export interface Place {
  readonly file: string;
  readonly anchor?: string | undefined;
}

/** The target of a link in the page `from`. Undefined: the manual does not have it. */
export function placeOf(href: string, from: string): Place | undefined {
  const [name, anchor] = href.split('#');
  const page = PAGES.find(({ file }) => file === (name || from));
  return page && { file: page.file, anchor };
}
