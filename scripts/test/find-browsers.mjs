// Finds or installs the browsers in a process of its own, so that other checks run during the downloads. It sends their paths to its parent.
import { ensureFirefox, ensureHeadlessChromium, ensureWebKit } from './browsers.mjs';

process.send({
  CHROMIUM: ensureHeadlessChromium(),
  ...(process.argv.includes('--all') && { FIREFOX: ensureFirefox(), WEBKIT_DRIVER: ensureWebKit() }),
});
