import type { CSSProperties } from 'react';
import { useRun, useView } from '../session/use-run.ts';
import type { Target } from '../../observe/model/target.ts';
import { sameTarget, targetId } from '../stores/view-store.ts';

interface ButtonProps {
  readonly type: 'button';
  readonly 'aria-pressed': boolean;
  readonly 'data-aimed': true | undefined;
  readonly onClick: () => void;
}

/** The properties of a button that selects a part of the picture. */
export function useChoose(target: Target | undefined): ButtonProps {
  const { view } = useRun();
  const isSelected = useView(({ selected }) => sameTarget(selected, target));
  const isAimed = useView(({ drag }) => sameTarget(drag?.over, target));
  return {
    type: 'button',
    'aria-pressed': isSelected,
    'data-aimed': isAimed || undefined,
    onClick: () => view.getState().select(target),
  };
}

/** The properties of an element on which a fault can be dropped. */
export function useDropTarget(target: Target | undefined) {
  const isAimed = useView(({ drag }) => sameTarget(drag?.over, target));
  return { 'data-target': target && targetId(target), 'data-aimed': isAimed || undefined };
}

export const objectAt = (key: string | undefined): Target | undefined =>
  key === undefined ? undefined : { kind: 'object', key };

/** Gives an element the colour of an application as `--app`. */
export function tint(colour: number): CSSProperties {
  return Object.fromEntries([['--app', `var(--app-${colour})`]]);
}
