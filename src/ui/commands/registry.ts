import { useEffect, useMemo, type PointerEvent } from 'react';
import { create } from 'zustand';
import type { IconName } from '../base/icons.tsx';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { usePage, useRun } from '../session/use-run.ts';
import type { ViewState } from '../stores/view-store.ts';

export interface CommandContext {
  readonly page: Page;
  readonly run: Run;
}

/** Where a drag begins. */
export type Press = Pick<PointerEvent<HTMLElement>, 'button' | 'clientX' | 'clientY' | 'currentTarget'>;

/** An action of the page. Keys, buttons, menus and the search come from commands. */
export interface Command {
  readonly name: string;
  /** The text of its button or menu entry, if it is not the name. */
  readonly label?: string;
  readonly icon?: IconName;
  /** The tooltip. */
  readonly hint?: string;
  /** A second line in its menu entry. */
  readonly description?: string;
  /** Its menu entry keeps its place, but can't be chosen now. */
  readonly isDisabled?: boolean;
  /** Makes its menu entry a checkbox. */
  isChecked?({ page, run }: CommandContext): boolean;
  /** Users can drag it out of a menu. */
  drag?({ page, run }: CommandContext, press: Press): void;
  /** In the form of `keyOf`. */
  readonly key?: string;
  /** A letter can begin a word for the terminal. So its command either waits, or returns a function that takes it back. */
  act({ page, run }: CommandContext): (() => void) | void;
  /** `waits`: the key acts after a second without another letter. `arms`: the key arms a fault, so any later letter makes a word. */
  readonly letter?: 'waits' | 'arms';
  /** False: the command is not on offer, and its key keeps its usual meaning. The search has no event. */
  applies?({ page, run }: CommandContext, event?: KeyboardEvent): boolean;
  /** Selects the text fields in which the key still belongs to this command. */
  readonly overrides?: string;
}

/** The commands of the parts that the page shows now. */
export const useRegistry = create<readonly Command[]>()(() => []);

/** Offers commands while the component is mounted. */
export function useCommands(commands: readonly Command[]): void {
  useEffect(() => {
    useRegistry.setState((all) => [...all, ...commands], true);
    return () => useRegistry.setState((all) => all.filter((one) => !commands.includes(one)), true);
  }, [commands]);
}

export function useCommandContext(): CommandContext {
  const page = usePage();
  const run = useRun();
  return useMemo(() => ({ page, run }), [page, run]);
}

export function opens(name: string, dialog: ViewState['dialog'], key?: string): Command {
  return { name, ...(key !== undefined && { key }), act: ({ run }) => run.view.getState().set({ dialog }) };
}

export const hasCluster = ({ run }: CommandContext): boolean => run.state.getState().hasCluster;

export const shownKey = (key: string): string => key.replace('Control+', 'Ctrl+');
