// `npm run serve`: a cluster without a page, for kubectl, helm and client libraries. See serve-options.ts for the flags.
import { parseServeOptions } from '../gateway/serve-options.ts';
import { serve } from './commands/serve.ts';
import { exitWith } from './exit.ts';

try {
  await serve(parseServeOptions(process.argv.slice(2)));
} catch (error) {
  exitWith(error);
}
