// Finds the browsers for the tests. Only root installs system packages, and it says so first.
import { spawnSync } from 'node:child_process';
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fail, root } from '../setup.mjs';

const PROGRAMS = process.env['ProgramFiles'] ?? 'C:\\Program Files';
const MAX_DOWNLOAD_MS = 120_000;

const onPath = (...names) =>
  names.flatMap((name) => (process.env['PATH'] ?? '').split(delimiter).map((folder) => join(folder, name)));

const CHROMIUMS = [
  ...onPath('chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'),
  '/snap/bin/chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  join(PROGRAMS, 'Google', 'Chrome', 'Application', 'chrome.exe'),
];
const FIREFOXES = [
  ...onPath('firefox-esr', 'firefox'),
  '/Applications/Firefox.app/Contents/MacOS/firefox',
  join(PROGRAMS, 'Mozilla Firefox', 'firefox.exe'),
];

function isRunnable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** The program that an environment variable names. */
function fromVariable(name) {
  const path = process.env[name];
  if (!path) return undefined;
  return isRunnable(path) ? path : fail(`${name}=${path} cannot be executed`);
}

/** Installs Debian packages if this process is root. Returns the first runnable candidate. */
function installAsRoot(names, candidates) {
  if (process.getuid?.() !== 0 || !onPath('apt-get').some(isRunnable)) return undefined;
  const install = ['install', '-y', '--no-install-recommends', ...names.split(' ')];
  console.log(`Installing system packages as root: apt-get update && apt-get ${install.join(' ')}`);
  const options = {
    stdio: ['ignore', 'ignore', 'inherit'],
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  };
  spawnSync('apt-get', ['update'], options);
  spawnSync('apt-get', install, options);
  return candidates.find(isRunnable);
}

function playwrightChromium() {
  const script = "import('playwright-core').then(({ chromium }) => console.log(chromium.executablePath()))";
  const path = spawnSync(process.execPath, ['-e', script], { cwd: root, encoding: 'utf8' }).stdout?.trim();
  return path && isRunnable(path) ? path : undefined;
}

function downloadChromium() {
  console.log("No Chromium found. Downloading one into Playwright's cache: npx playwright install chromium");
  const install = [join('node_modules', 'playwright', 'cli.js'), 'install', 'chromium'];
  spawnSync(process.execPath, install, { cwd: root, stdio: 'ignore', timeout: MAX_DOWNLOAD_MS });
  return playwrightChromium();
}

/** Path of a Chromium: $CHROMIUM, the system's, Playwright's, or a new installation. Exits with advice if none is available. */
export function ensureChromium() {
  return (
    fromVariable('CHROMIUM') ??
    CHROMIUMS.find(isRunnable) ??
    playwrightChromium() ??
    installAsRoot('chromium', CHROMIUMS) ??
    downloadChromium() ??
    fail(
      'No Chromium. Set CHROMIUM to the path of one, or install it. On Debian, run as root: apt-get install chromium',
    )
  );
}

/** As `ensureChromium`, but prefers the build without windows. The whole browser draws its own bars for each test, which costs CPU. */
export function ensureHeadlessChromium() {
  const shells = onPath('chromium-headless-shell');
  return (
    fromVariable('CHROMIUM') ??
    shells.find(isRunnable) ??
    installAsRoot('chromium-headless-shell', shells) ??
    ensureChromium()
  );
}

/** Path of a Firefox: $FIREFOX, the system's, or a new installation. Prints advice and returns '' if none is available. */
export function ensureFirefox() {
  const found = fromVariable('FIREFOX') ?? FIREFOXES.find(isRunnable) ?? installAsRoot('firefox-esr', FIREFOXES);
  if (found === undefined)
    console.log(
      'SKIPPED: the check in Firefox. Set FIREFOX to the path of one, or install it. On Debian, run as root: apt-get install firefox-esr',
    );
  return found ?? '';
}

/** Path of WebKitGTK's WebDriver: $WEBKIT_DRIVER, the system's, or a new installation. Prints advice and returns '' without it or Xvfb. */
export function ensureWebKit() {
  const packages = 'webkit2gtk-driver xvfb';
  const find = () =>
    onPath('Xvfb').some(isRunnable)
      ? (fromVariable('WEBKIT_DRIVER') ?? onPath('WebKitWebDriver').find(isRunnable))
      : undefined;
  if (find() === undefined) installAsRoot(packages, []);
  if (find() === undefined)
    console.log(`SKIPPED: the checks in WebKit. They need Linux. On Debian, run as root: apt-get install ${packages}`);
  return find() ?? '';
}
