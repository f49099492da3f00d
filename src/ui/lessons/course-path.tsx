import * as Tabs from '@radix-ui/react-tabs';
import { useState, type CSSProperties, type ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import { useProgress } from '../saved-work/progress.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { CHAPTERS, markOf, progressIn, searchChapters, type Chapter, type Listed } from './chapters.ts';
import css from './course.module.css';

interface Props {
  /** The name of the student's next step. */
  readonly next: string | undefined;
  readonly open: (entry: Listed) => void;
}

/** The chapters with the student's progress, beside the lessons of one chapter or the results of a search. */
export function CoursePath({ next, open }: Props): ReactNode {
  const current = CHAPTERS.find(({ entries }) => entries.some(({ name }) => name === next)) ?? CHAPTERS[0];
  const [chosen = current?.title ?? '', setChosen] = useState<string>();
  const [search, setSearch] = useState('');
  const isSearching = search.trim() !== '';
  const shown = isSearching ? searchChapters(search) : CHAPTERS.filter(({ title }) => title === chosen);
  const lists = shown.map(({ title, entries }) => (
    <section key={title}>
      <h3>{title}</h3>
      <ol>
        {entries.map((entry) => (
          <li key={entry.name}>
            <Row entry={entry} isNext={entry.name === next} open={() => open(entry)} />
          </li>
        ))}
      </ol>
    </section>
  ));
  const choose = (title: string): void => {
    setChosen(title);
    setSearch('');
  };
  return (
    <Tabs.Root
      className={css.path}
      orientation={useIsPhone() ? 'horizontal' : 'vertical'}
      activationMode={isSearching ? 'manual' : 'automatic'}
      value={isSearching ? '' : chosen}
      onValueChange={choose}
    >
      <input
        type="search"
        aria-label="Search the course"
        placeholder="Search the course"
        value={search}
        onChange={({ target }) => setSearch(target.value)}
      />
      <Tabs.List className={css.chapters} aria-label="Chapters">
        {CHAPTERS.map((chapter) => (
          <ChapterTab key={chapter.title} chapter={chapter} isChosen={chapter.title === chosen} />
        ))}
      </Tabs.List>
      <div
        key={isSearching ? search : chosen}
        className={css.lessons}
        role="tabpanel"
        aria-label={isSearching ? 'Search results' : chosen}
      >
        {lists.length === 0 ? <p role="status">No lesson matches your search.</p> : lists}
      </div>
    </Tabs.Root>
  );
}

/** The dialog opens after its contents have mounted, and a closed one can't scroll. */
function reveal(tab: HTMLElement | null): void {
  requestAnimationFrame(() => tab?.scrollIntoView({ block: 'nearest', inline: 'center' }));
}

function ChapterTab({ chapter, isChosen }: { readonly chapter: Chapter; readonly isChosen: boolean }): ReactNode {
  const { done, total } = progressIn(
    chapter,
    useProgress(({ lessons }) => lessons),
  );
  const isDone = total > 0 && done === total;
  return (
    <Tabs.Trigger
      ref={isChosen ? reveal : undefined}
      value={chapter.title}
      aria-controls={undefined}
      aria-label={total === 0 ? undefined : `${chapter.title} ${done} of ${total} done`}
    >
      <i
        className={css.ring}
        data-done={isDone || undefined}
        style={{ '--done': done / (total || 1) } as CSSProperties}
      >
        {isDone && <Icon name="check" />}
      </i>
      <span>{chapter.title}</span> {total > 0 && <small>{`${done} of ${total}`}</small>}
    </Tabs.Trigger>
  );
}

const SYMBOLS: Partial<Record<Listed['kind'], ReactNode>> = {
  tour: <Icon name="play" />,
  surprise: '?',
  exam: <Icon name="latency" />,
};

interface RowProps {
  readonly entry: Listed;
  readonly isNext: boolean;
  readonly open: () => void;
}

function Row({ entry, isNext, open }: RowProps): ReactNode {
  const mark = useProgress(({ lessons }) => markOf(entry, lessons));
  const isDone = mark === 'done';
  const { name, kind, number, title, summary, minutes } = entry;
  return (
    <button type="button" data-lesson={name} aria-current={isNext ? 'step' : undefined} onClick={open}>
      <span className={css.number} data-done={isDone || undefined}>
        {isDone ? <Icon name="check" /> : (number ?? SYMBOLS[kind])}
        {isDone && <span className="visually-hidden">Done:</span>}
      </span>{' '}
      <b>{title}</b> <small>{mark === 'shown' ? 'shown' : minutes && `${minutes} min`}</small>{' '}
      <span className={css.summary}>{summary}</span>
    </button>
  );
}
