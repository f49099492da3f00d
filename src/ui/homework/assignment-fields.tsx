// The form fields of the dialog that makes an assignment.
import type { ReactNode } from 'react';
import type { Item } from '../../course/homework/assignment.ts';
import { DEFAULT_POINTS, MAX_POINTS } from '../../course/homework/scoring.ts';
import css from './homework.module.css';

export interface Choice {
  readonly item: Item;
  readonly title: string;
  readonly minutes: number;
  /** The part of the course, or the exam's domain. */
  readonly group: string;
}

/** The points for each chosen item, by `idOf`. */
export type Picks = ReadonlyMap<string, number>;

export const idOf = (item: Item): string => ('name' in item ? item.name : item.text);

interface NumberProps {
  readonly label: string;
  readonly unit?: string;
  /** NaN while the field is empty. */
  readonly value: number;
  readonly max: number;
  readonly onChange: (value: number) => void;
}

export function NumberField({ label, unit, value, max, onChange }: NumberProps): ReactNode {
  return (
    <label className={css.number}>
      {label}
      <input
        type="number"
        min={0}
        max={max}
        step="any"
        value={Number.isNaN(value) ? '' : value}
        onChange={({ target }) => onChange(target.valueAsNumber)}
      />
      {unit}
    </label>
  );
}

interface SelectProps<T> {
  readonly label: string;
  readonly options: readonly (readonly [value: T, text: string])[];
  readonly value: T;
  readonly onChange: (value: T | undefined) => void;
}

export function SelectField<T>({ label, options, value, onChange }: SelectProps<T>): ReactNode {
  return (
    <label>
      {label}
      <select
        value={options.find(([option]) => option === value)?.[1]}
        onChange={({ target }) => onChange(options[target.selectedIndex]?.[0])}
      >
        {options.map(([, text]) => (
          <option key={text}>{text}</option>
        ))}
      </select>
    </label>
  );
}

interface ChoicesProps {
  readonly choices: readonly Choice[];
  readonly picks: Picks;
  readonly onChange: (picks: Picks) => void;
}

export function Choices({ choices, picks, onChange }: ChoicesProps): ReactNode {
  const row = ({ item, title, minutes }: Choice): ReactNode => {
    const id = idOf(item);
    const points = picks.get(id);
    const setPoints = (value: number): void => onChange(new Map(picks).set(id, value));
    const toggle = (): void =>
      points === undefined ? setPoints(DEFAULT_POINTS) : onChange(new Map([...picks].filter(([key]) => key !== id)));
    return (
      <div key={id}>
        <label>
          <input type="checkbox" checked={points !== undefined} onChange={toggle} />
          <span>{title}</span> {points === undefined && <small>{minutes} min</small>}
        </label>
        {points !== undefined && <NumberField label="Points" value={points} max={MAX_POINTS} onChange={setPoints} />}
      </div>
    );
  };
  return (
    <div className={css.choices}>
      {[...new Set(choices.map(({ group }) => group))].map((group) => (
        <fieldset key={group}>
          <legend>{group}</legend>
          {choices.filter((choice) => choice.group === group).map(row)}
        </fieldset>
      ))}
    </div>
  );
}
