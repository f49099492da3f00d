import type { ReactNode } from 'react';
import { sheetOf, subjectText, type Sheet } from '../../explain/charts/sheet.ts';
import { svgOf } from '../../explain/charts/svg.ts';
import { csvOf } from '../../explain/charts/texts.ts';
import { sortBy } from '../../lib/order.ts';
import { kindOf } from '../../observe/series/choice.ts';
import { MAX_POINTS } from '../../observe/series/series.ts';
import { isAddOn, subjectsOf } from '../../observe/series/subjects.ts';
import { nameIn } from '../../observe/store/stored.ts';
import { CommandMenu } from '../commands/command-menu.tsx';
import type { Command } from '../commands/registry.ts';
import type { PlacedFlag } from '../timeline/timeline-flags.ts';
import { download } from '../base/save-file.ts';
import type { Series } from '../../observe/series/series.ts';
import css from './charts.module.css';
import { paint } from './plot.tsx';

interface Props {
  readonly series: Series;
  readonly sheet: Sheet;
  readonly flags: readonly PlacedFlag[];
}

/** Chooses the subject, and saves its charts. */
export function ChartMenu({ series, sheet, flags }: Props): ReactNode {
  const { subject, until, charts } = sheet;
  const all = sortBy(subjectsOf(series), subjectText);
  const group = (fits: (one: string) => boolean): Command[] =>
    all
      .filter(fits)
      .map((one) => ({ name: subjectText(one), act: ({ run }) => run.view.getState().set({ charts: one }) }));
  const file = `metrics-${nameIn(subject)}`;
  const table = (): string =>
    csvOf(sheetOf(series, { subject, names: charts.map(({ name }) => name), end: until, steps: MAX_POINTS }));
  const saves: Command[] = [
    { name: 'Save as SVG', act: () => download(`${file}.svg`, svgOf(sheet, flags, paint), 'image/svg+xml') },
    { name: 'Save as CSV', act: () => download(`${file}.csv`, table(), 'text/csv') },
  ];
  const groups = [
    charts.length > 0 ? saves : [],
    group((one) => kindOf(one) === 'application' && !isAddOn(one)),
    group((one) => kindOf(one) === one),
    group((one) => kindOf(one) === 'machine'),
    group(isAddOn),
  ];
  const name = nameIn(subjectText(subject));
  return (
    <CommandMenu label={`Metrics: ${name}`} groups={groups} className={css.menu}>
      <span>
        Metrics: <b translate="no">{name}</b>
      </span>
    </CommandMenu>
  );
}
