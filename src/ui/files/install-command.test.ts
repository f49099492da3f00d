import { expect, it } from 'vitest';
import { packChart } from '../../cli/helm/chart/archive.ts';
import { installCommand } from './install-command.ts';

it.each([
  [{ 'my app/charts/db/Chart.yaml': 'name: db', 'my app/Chart.yaml': 'name: "Shop"' }, "helm install shop ~/'my app'"],
  [{ 'web-1.0.0.tgz': packChart('web', new Map([['Chart.yaml', 'name: web']])) }, 'helm install web ~/web-1.0.0.tgz'],
  [{ 'common/Chart.yaml': 'name: common\ntype: library', 'photos.tgz': 'not an archive' }, undefined],
])('names the command that installs dropped files: %#', async (files, command) => {
  expect(await installCommand(new Map(Object.entries(files)))).toBe(command);
});
