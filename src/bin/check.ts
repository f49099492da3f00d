// `npm run check -- FILE…`: the command `kubarium check`, without a build of the page.
import { checkFiles } from './commands/check.ts';
import { exitWith } from './exit.ts';

await checkFiles(process.argv.slice(2)).then((passes) => (process.exitCode = passes ? 0 : 1), exitWith);
