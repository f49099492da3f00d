import { useState, type ReactNode } from 'react';
import type { DrillInput } from '../../drill/result.ts';
import { deepEqual } from '../../lib/json.ts';
import { FilePicker } from '../files/files-dialog.tsx';
import { chooseValues } from './drill-actions.ts';
import { takeValuesFiles } from './drill-files.ts';
import css from './drill.module.css';
import { chartsIn, valuesChoices } from './sources.ts';
import { fewNames } from './words.ts';

const linesOf = (text: string): string[] => text.split('\n').flatMap((line) => line.trim() || []);

/** The page's form of -f and --set. */
export function ValuesChoice({ input, isOpen }: { readonly input: DrillInput; readonly isOpen?: boolean }): ReactNode {
  const { files, paths = ['.'], helm: { values = [], set = [] } = {} } = input;
  const [typed, setTyped] = useState('');
  if (!chartsIn(files).some((chart) => paths.includes(chart)) && input.helm === undefined) return null;
  const toggle = (path: string): void =>
    chooseValues({ values: values.includes(path) ? values.filter((other) => other !== path) : [...values, path] });
  const type = (text: string): void => {
    setTyped(text);
    chooseValues({ set: linesOf(text) });
  };
  return (
    <details className={css.paths} open={isOpen}>
      <summary>Chart values: {fewNames([...values, ...(set.length > 0 ? ['overrides'] : [])]) || 'defaults'}</summary>
      <small>Values files apply in the order in which you select them. Run the drill again after a change.</small>
      <div translate="no">
        {[...new Set([...valuesChoices(input), ...values])].map((path) => (
          <label key={path}>
            <input type="checkbox" checked={values.includes(path)} onChange={() => toggle(path)} /> {path}
          </label>
        ))}
      </div>
      <p className={css.buttons}>
        <FilePicker label="Add a values file" take={takeValuesFiles} />
        <textarea
          aria-label="Overrides"
          placeholder={'Overrides as for --set, one per line:\nreplicaCount=2'}
          spellCheck={false}
          value={deepEqual(linesOf(typed), set) ? typed : set.join('\n')}
          onChange={({ target }) => type(target.value)}
        />
      </p>
    </details>
  );
}
