import type { ReactNode } from 'react';
import type { DrillInput } from '../../drill/result.ts';
import { choosePaths } from './drill-actions.ts';
import css from './drill.module.css';
import { chartsIn, pathChoices } from './sources.ts';
import { fewNames } from './words.ts';

/** The page's form of the command's arguments. The files may describe several environments, and a drill never guesses. */
export function PathChoice({ input, isOpen }: { readonly input: DrillInput; readonly isOpen?: boolean }): ReactNode {
  const { files, paths = [] } = input;
  const choices = [...new Set([...pathChoices(files), ...paths])];
  if (choices.length < 2 && paths.every((path) => chartsIn(files).includes(path))) return null;
  const toggle = (path: string): void =>
    choosePaths(paths.includes(path) ? paths.filter((other) => other !== path) : [...paths, path]);
  return (
    <details className={css.paths} open={isOpen}>
      <summary>Files and folders to drill: {fewNames(paths) || 'all'}</summary>
      <small>
        To drill one environment, select its chart or overlay, or its files and any that it shares. Then run the drill.
      </small>
      <div translate="no">
        {choices.map((path) => (
          <label key={path}>
            <input type="checkbox" checked={paths.includes(path)} onChange={() => toggle(path)} /> {path}
          </label>
        ))}
      </div>
    </details>
  );
}
