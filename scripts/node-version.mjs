// Old versions of Node must be able to read this file, so it uses no recent syntax.
import { readFileSync } from 'fs';

/** Whether a version is in a range of the form `^20.19.0 || >=22.12.0`. */
function satisfies(version, range) {
  const [major, minor] = version.split('.').map(Number);
  return range.split('||').some((part) => {
    const [, operator, minMajor, minMinor] = /(\^|>=)(\d+)\.(\d+)/.exec(part);
    return major === Number(minMajor) ? minor >= Number(minMinor) : operator === '>=' && major > Number(minMajor);
  });
}

/** Ends the process if `engines` of package.json excludes this Node. */
export function checkNodeVersion() {
  const { engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
  if (satisfies(process.versions.node, engines.node)) return;
  console.error(`Kubarium needs Node ${engines.node}. This is Node ${process.versions.node}.`);
  process.exit(1);
}
