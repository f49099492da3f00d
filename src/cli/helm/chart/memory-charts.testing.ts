import type { Chart, FileReader, Rendered, RenderOptions } from './chart.ts';
import { renderChart } from './render.ts';

/** `files` are relative to the root folder. */
export function readerOf(files: Readonly<Record<string, string>>): FileReader {
  return {
    read: (path) => files[path.slice(1)],
    list(path) {
      const below = Object.keys(files).filter((name) => `/${name}`.startsWith(`${path}/`));
      return below.length === 0
        ? undefined
        : [...new Set(below.map((name) => name.slice(path.length).replace(/\/.*/, '')))];
    },
  };
}

export function render(chart: Chart, options: Partial<RenderOptions> = {}): Rendered {
  const release = { name: 'demo', namespace: 'default', revision: 1, isUpgrade: false };
  return renderChart(chart, { release, values: new Map(), seed: '1', now: 0, ...options });
}
