// Compares package.json with its lock file. Only the direct dependencies count.
import { isObject } from '../../../lib/json.ts';
import type { Task } from '../../../unix/task.ts';
import { fieldsIn, tableOf, type Project } from './project.ts';

const NO_LOCK = `The \`npm ci\` command can only install with an existing package-lock.json or
npm-shrinkwrap.json with lockfileVersion >= 1. Run an install with npm@5 or
later to generate a package-lock.json file, then try again.`;
const OUTDATED =
  '`npm ci` can only install packages when your package.json and package-lock.json or npm-shrinkwrap.json are in sync. Please update your lock file with `npm install` before continuing.';

export const rangesOf = ({ fields }: Project): readonly (readonly [name: string, range: string])[] =>
  [...new Map([...tableOf(fields, 'dependencies'), ...tableOf(fields, 'devDependencies')])].map(([name, range]) => [
    name,
    String(range),
  ]);

/** The reason why `npm ci` refuses. */
export function npmLockProblem(task: Task, project: Project): string | undefined {
  const lock =
    fieldsIn(task, `${project.folder}/npm-shrinkwrap.json`) ?? fieldsIn(task, `${project.folder}/package-lock.json`);
  if (lock === undefined) return `code EUSAGE\n\n${NO_LOCK}`;
  const [packages, ofVersion1] = [tableOf(lock, 'packages'), tableOf(lock, 'dependencies')];
  const problems = rangesOf(project).flatMap(([name, range]) => {
    const locked = packages.get(`node_modules/${name}`) ?? ofVersion1.get(name);
    if (!isObject(locked)) return `Missing: ${name}@${range} from lock file`;
    const version = String(locked['version']);
    return excludes(range, version) ? `Invalid: lock file's ${name}@${version} does not satisfy ${name}@${range}` : [];
  });
  return problems.length === 0 ? undefined : `code EUSAGE\n\n${OUTDATED}\n\n${problems.join('\n')}`;
}

/** The reason why `yarn --frozen-lockfile` refuses. It accepts a project without a lock file. */
export function yarnLockProblem({ fs }: Task, project: Project): string | undefined {
  const file = `${project.folder}/yarn.lock`;
  const lock = fs.isFile(file) ? fs.read(file) : '';
  const isOutdated =
    lock.includes('  version "') && rangesOf(project).some(([name, range]) => !lock.includes(`${name}@${range}`));
  return isOutdated ? 'Your lockfile needs to be updated, but yarn was run with `--frozen-lockfile`.' : undefined;
}

/** Judges `1.2.3`, `1.x`, `^1.2.3`, `~1.2.3` and `>=1.2.3`. Other ranges exclude nothing. */
function excludes(range: string, version: string): boolean {
  const [, sign, least] = /^([~^]|>=)?(\d+(?:\.\d+){0,2})(?:\.[x*]){0,2}$/.exec(range) ?? [];
  if (least === undefined || !/^\d+\.\d+\.\d+$/.test(version)) return false;
  const wanted = least.split('.').map(Number);
  const locked = version.split('.').map(Number);
  const differs = wanted.findIndex((part, i) => part !== locked[i]);
  const fixed = sign === '^' ? wanted.findIndex((part) => part > 0) + 1 || 3 : sign === '~' ? 2 : sign === '>=' ? 0 : 3;
  return differs >= 0 && (differs < fixed || (locked[differs] ?? 0) < (wanted[differs] ?? 0));
}

/** Kubarium knows no releases of packages, so it locks the version that each range names. */
export function lockText(project: Project): string {
  const packages = rangesOf(project).map(([name, range]) => [
    `node_modules/${name}`,
    { version: /\d+\.\d+\.\d+/.exec(range)?.[0] },
  ]);
  return `${JSON.stringify({ lockfileVersion: 3, requires: true, packages: Object.fromEntries(packages) }, null, 2)}\n`;
}
