import { useState, type FormEvent, type ReactNode } from 'react';
import type { BrowserView } from '../../observe/selectors/browser.ts';
import { Icon, type IconName } from '../base/icons.tsx';
import { useRun } from '../session/use-run.ts';
import { closeBrowser } from '../widgets/panes/browser-pane.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import css from './browser.module.css';
import { shortUrl } from './words.ts';

export function AddressBar(props: { readonly browser: BrowserView; readonly isPlain: boolean }): ReactNode {
  const run = useRun();
  const { address, canGoBack, isRepeating } = props.browser;
  const { browse } = run.control;
  const isTab = useIsPhone() && !props.isPlain;
  return (
    <div className={css.bar}>
      <IconButton icon="back" name="Back" isDisabled={!canGoBack} act={() => browse({ do: 'back' })} />
      <IconButton icon="reconcile" name="Reload" isDisabled={address === ''} act={() => browse({ do: 'reload' })} />
      <Address address={address} />
      <label>
        <input type="checkbox" checked={isRepeating} onChange={() => void browse({ do: 'repeat', on: !isRepeating })} />
        Every second
      </label>
      {!isTab && <IconButton icon="close" name="Close the browser" act={() => closeBrowser(run)} />}
    </div>
  );
}

/** What the user types stays through reloads, until they submit it, press Escape, or leave the field and go to another page. */
function Address({ address }: { readonly address: string }): ReactNode {
  const { control } = useRun();
  const [draft, setDraft] = useState<{ readonly text: string; readonly leftAt?: string }>();
  if (draft?.leftAt !== undefined && draft.leftAt !== address) setDraft(undefined);
  const text = draft?.text ?? shortUrl(address);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (text.trim() === '') return;
    void control.browse({ do: 'open', url: text.trim() }).then((isSent) => isSent && setDraft(undefined));
  };
  return (
    <form onSubmit={submit}>
      <input
        aria-label="Address"
        placeholder="Type an address"
        inputMode="url"
        autoCapitalize="none"
        autoComplete="off"
        spellCheck={false}
        data-pane-entry
        value={text}
        onChange={({ target }) => setDraft({ text: target.value })}
        onBlur={() => draft && setDraft({ ...draft, leftAt: address })}
        onFocus={({ target }) => draft === undefined && target.select()}
        onKeyDown={({ key }) => key === 'Escape' && setDraft(undefined)}
      />
    </form>
  );
}

interface IconButtonProps {
  readonly icon: IconName;
  readonly name: string;
  readonly isDisabled?: boolean;
  readonly act: () => unknown;
}

/** It stays focusable while disabled, so that the last Back doesn't drop the keyboard's focus. */
function IconButton({ icon, name, isDisabled = false, act }: IconButtonProps): ReactNode {
  return (
    <button type="button" title={name} aria-label={name} aria-disabled={isDisabled} onClick={() => isDisabled || act()}>
      <Icon name={icon} />
    </button>
  );
}
