import { useState, type ReactNode } from 'react';
import { assignmentText, MAX_ITEMS, MAX_TITLE, parseAssignment } from '../../course/homework/assignment.ts';
import type { Assignment, Item } from '../../course/homework/assignment.ts';
import { startingVersion } from '../../course/kubernetes-version.ts';
import { MAX_LINK_LENGTH } from '../../lib/sealed-text.ts';
import { COURSE, type Entry } from '../lessons/catalogue.ts';
import { readDraft } from '../lessons/draft.ts';
import { FileButton } from '../lessons/file-button.tsx';
import { load } from '../lessons/open-lesson.ts';
import { counted } from '../../observe/selectors/words.ts';
import { useRun } from '../session/use-run.ts';
import { CopiedText } from '../share/copied-text.tsx';
import app from '../widgets/app.module.css';
import { closeDialog, complain, download, Modal } from '../widgets/modal.tsx';
import css from './homework.module.css';
import { linkOf } from './open-assignment.ts';
import { headerOf, minutesOf, slugOf } from './titles.ts';

const idOf = (item: Item): string => ('name' in item ? item.name : item.text);
const itemOf = (entry: Entry): Item => ({ name: entry.name, version: startingVersion(entry) });
const PARTS = [...new Set(COURSE.map(({ part }) => part))].map(
  (part) => [part, COURSE.filter((one) => one.part === part).map(itemOf)] as const,
);

/** A teacher picks the lessons of a homework. */
export function AssignmentDialog(): ReactNode {
  const run = useRun();
  const [title, setTitle] = useState('Homework');
  const [own, setOwn] = useState<readonly Item[]>([]);
  const [picked, setPicked] = useState<readonly string[]>([]);
  const parts = own.length === 0 ? PARTS : [['Your own lessons', own] as const, ...PARTS];
  const items = [...PARTS.flatMap(([, all]) => all), ...own].filter((item) => picked.includes(idOf(item)));
  const addOwn = (text: string): void => {
    const add = (): void => {
      setOwn((old) => [...old.filter((item) => idOf(item) !== text), { text }]);
      setPicked((old) => [...old, text]);
    };
    load({ text }, {}).then(add, (error: unknown) => complain(run, error));
  };
  const draft = readDraft();
  return (
    <Modal title="Make an assignment">
      <label className={css.title}>
        Title
        <input maxLength={MAX_TITLE} value={title} onChange={({ target }) => setTitle(target.value)} />
      </label>
      <div className={css.choices}>
        {parts.map(([part, all]) => (
          <fieldset key={part}>
            <legend>{part}</legend>
            {all.map((item) => {
              const id = idOf(item);
              const toggle = (): void =>
                setPicked(picked.includes(id) ? picked.filter((one) => one !== id) : [...picked, id]);
              return (
                <label key={id}>
                  <input type="checkbox" checked={picked.includes(id)} onChange={toggle} />
                  <span>{headerOf(item).title}</span> <small>{headerOf(item).minutes} min</small>
                </label>
              );
            })}
          </fieldset>
        ))}
      </div>
      <Uses assignment={{ title, items }}>
        <FileButton label="Add a lesson file" take={addOwn} />
        {draft !== undefined && (
          <button type="button" className={app.button} onClick={() => addOwn(draft)}>
            Add your draft
          </button>
        )}
      </Uses>
    </Modal>
  );
}

function Uses({ assignment, children }: { readonly assignment: Assignment; readonly children: ReactNode }): ReactNode {
  const run = useRun();
  const [link, setLink] = useState<{ readonly text: string; readonly url: string }>();
  const { title, items } = assignment;
  const text = assignmentText(assignment);
  const button = (label: string, action: () => void, look = ''): ReactNode => {
    const click = (): void => {
      try {
        // A student's page must not refuse what this one has written.
        parseAssignment(text);
        run.view.getState().set({ toast: undefined });
        action();
      } catch (error) {
        complain(run, error);
      }
    };
    return (
      <button type="button" className={`${app.button} ${look}`} disabled={items.length === 0} onClick={click}>
        {label}
      </button>
    );
  };
  const url = link?.text === text ? link.url : '';
  return (
    <>
      <p className={css.sum} role="status">
        {items.length === 0
          ? `Pick up to ${MAX_ITEMS} lessons and exercises. Students don't need an account.`
          : `${counted(items.length, 'lesson')}, about ${minutesOf(items)} minutes. Save the file too, because submissions are checked against it.`}
        {url.length > MAX_LINK_LENGTH && ' The link is long, so email or chat apps may truncate it. A file is safer.'}
      </p>
      {link?.text === text && <CopiedText name="link to this assignment" text={url} click={link} />}
      <div className={`${app.row} ${css.tools}`}>
        {children}
        <i className={css.first} />
        {button('Save as a file', () => download(`${slugOf(title)}.assignment.json`, text, 'application/json'))}
        {button('Copy a link', () => setLink({ text, url: linkOf(assignment) }), app.main)}
        <button type="button" className={app.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </>
  );
}
