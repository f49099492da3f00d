import { Tabwriter } from '../../cli/text/tabwriter.ts';

export function table(rows: readonly (readonly string[])[]): string {
  let text = '';
  const writer = new Tabwriter((part) => void (text += part), { minWidth: 10, padding: 3 });
  for (const row of rows) writer.write(`${row.join('\t')}\n`);
  writer.flush();
  return text;
}
