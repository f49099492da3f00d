// Reads the address of embed.html.
import type { Recording } from '../../sim/session.ts';
import { exampleNamed, EXAMPLES, OPENING, type Example } from '../examples/examples.ts';
import { insideOfAddress, type Inside } from '../../observe/model/cutaways.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { checkedChoice } from '../../observe/series/choice.ts';
import type { SharedPlay } from '../experiment/link.ts';
import { recordingInLink } from '../share/run-link.ts';
import { EMBED_VIEWS, isEmbedView, type EmbedView } from '../share/embed-views.ts';

type Address = Pick<URL, 'href' | 'search' | 'hash'>;

export type Source =
  | { readonly kind: 'recording'; readonly recording: Recording }
  | { readonly kind: 'example'; readonly example: Example }
  | { readonly kind: 'experiment'; readonly play: SharedPlay }
  | { readonly kind: 'lesson' }
  | { readonly kind: 'empty' };

export interface Embedded {
  readonly source: Source;
  readonly title: string;
  readonly summary: string;
  /** Undefined: the picture of the cluster that the source chooses. */
  readonly view: EmbedView | undefined;
  readonly inside: Inside | undefined;
  /** The subject of the view `why`, such as `node worker-2`. */
  readonly about: string | undefined;
  /** `off`, or words for `choiceOf`. Undefined: the source chooses. */
  readonly charts: string | undefined;
  /** The browser stands beside the view. Undefined: the source chooses. */
  readonly browser: boolean | undefined;
}

/** Throws an error that names the cause. */
export async function readAddress({ search, hash }: Address): Promise<Embedded> {
  const words = new URLSearchParams(`${search.slice(1)}&${hash.slice(1)}`);
  const view = words.get('view') ?? undefined;
  if (view !== undefined && !isEmbedView(view))
    throw new Error(`view must be one of ${Object.keys(EMBED_VIEWS).join(', ')}: got ${view}`);
  const charts = checkedChoice(words.get('charts') ?? '') || undefined;
  const browser = words.get('browser');
  if (browser !== null && browser !== 'on' && browser !== 'off')
    throw new Error(`browser must be on or off: got ${browser}`);
  return {
    ...(await readSource(new URLSearchParams(hash.slice(1)))),
    view,
    charts,
    browser: browser === null ? undefined : browser === 'on',
    inside: insideOfAddress(words),
    about: words.get('about') ?? undefined,
  };
}

async function readExperiment(words: URLSearchParams): Promise<Pick<Embedded, 'source' | 'title' | 'summary'>> {
  const play = await (await import('../experiment/link.ts')).playInAddress(words);
  const { question, variants } = (await import('../../course/experiment/source.ts')).experimentOf(play.source);
  const summary = variants.map(({ name }) => name).join(' · ');
  return { source: { kind: 'experiment', play }, title: question, summary };
}

async function readSource(words: URLSearchParams): Promise<Pick<Embedded, 'source' | 'title' | 'summary'>> {
  const recording = recordingInLink(words);
  if (recording !== undefined) {
    const summary = `This run is ${duration(recording.until)} long.`;
    return { source: { kind: 'recording', recording }, title: recording.title || 'A shared run', summary };
  }
  if (words.has('experiment')) return readExperiment(words);
  if (words.has('lesson') || words.has('lesson-text') || words.has('build')) {
    const { kind, title, summary } = (await import('./lesson-header.ts')).lessonHeader(words);
    if (kind === 'experiment') return readExperiment(words);
    return { source: { kind: 'lesson' }, title, summary };
  }
  if (words.get('empty') === 'true')
    return {
      source: { kind: 'empty' },
      title: 'Only a laptop',
      summary: 'Create a cluster with minikube, kind or k3d.',
    };
  const name = words.get('example') ?? (words.has('inside') ? OPENING.name : null);
  if (name === null) throw new Error('The URL needs #r=…, #run=…, #example=NAME, #experiment=NAME or #lesson=NAME.');
  const example = exampleNamed(name);
  if (example === undefined)
    throw new Error(`example must be one of ${EXAMPLES.map((one) => one.name).join(', ')}: got ${name}`);
  return { source: { kind: 'example', example }, title: example.title, summary: example.shows };
}

export function fullPageOf({ href, hash }: Address): string {
  return new URL(`./${hash}`, href).href;
}
