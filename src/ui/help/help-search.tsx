import { Command as Search } from 'cmdk';
import { useMemo, useState, type ReactNode } from 'react';
import commands from '../commands/commands.module.css';
import css from './help.module.css';
import type { Place } from './pages.ts';
import { searchManual, wordsOf } from './search.ts';

interface Props {
  /** The results take the place of the page. */
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
  readonly go: (place: Place) => void;
}

/** The field keeps its text after a choice, and shows the results again when it gets the focus. */
export function HelpSearch({ isOpen, setOpen, go }: Props): ReactNode {
  const [search, setSearch] = useState('');
  const found = useMemo(() => searchManual(search), [search]);
  const words = wordsOf(search);
  const change = (text: string): void => {
    setSearch(text);
    setOpen(text.trim() !== '');
  };
  return (
    <Search label="Search the manual" className={css.search} shouldFilter={false} loop vimBindings={false}>
      <Search.Input
        placeholder="Search the manual"
        value={search}
        onValueChange={change}
        onFocus={() => change(search)}
      />
      <div role="status">{isOpen && found.length === 0 && <p>No section of the manual has all of these words.</p>}</div>
      <Search.List label="Sections" hidden={!isOpen}>
        {found.map(({ page: { file, title }, heading, anchor, repeat, excerpt }) => (
          <Search.Item
            key={`${file}#${anchor} ${repeat}`}
            value={`${file}#${anchor} ${repeat}`}
            className={`${commands.item} ${css.result}`}
            onSelect={() => go({ file, anchor, repeat, words })}
          >
            <span>
              <b>{heading}</b> {heading !== title && <i>{title}</i>}
              <small>{marked(excerpt, words)}</small>
            </span>
          </Search.Item>
        ))}
      </Search.List>
    </Search>
  );
}

function marked(text: string, words: readonly string[]): ReactNode {
  return text
    .split(/( )/)
    .map((part, index) =>
      words.some((word) => part.toLowerCase().includes(word)) ? <mark key={index}>{part}</mark> : part,
    );
}
