import { chooseTheme, useTheme } from '../../base/theme.ts';
import { hasCluster, opens, type Command } from '../../commands/registry.ts';
import { BUILD } from '../../examples/build-command.ts';
import { TOUR } from '../../examples/tour-command.ts';
import { JOURNEYS, startFollowing } from '../../follow/open.ts';
import { currentVeil } from '../../stores/guide.ts';
import { optionsOf } from '../../session/options.ts';
import { ask } from '../../widgets/panes/ask.ts';
import { singleFile } from '../../base/single-file.ts';

/** The words in the bar. */
export const BAR_COMMANDS: readonly Command[] = [
  { ...opens('The course: lessons and exercises', 'lessons'), label: 'Course' },
  opens('Examples', 'examples'),
  { ...opens('Share or save this run', 'share'), label: 'Share' },
  opens('Help', 'help'),
];

export const CONNECT: Command = {
  ...opens('Connect your own kubectl', 'gateway', 'U'),
  label: 'Connect kubectl',
  letter: 'waits',
};

const EMPTY_CLUSTER: Command = {
  name: 'Empty cluster',
  act({ page, run: { options } }) {
    history.replaceState(null, '', `#seed=${options.seed}`);
    void page.open(optionsOf(options.seed, {}, page.hasGateway));
  },
};

const ONLY_LAPTOP: Command = { ...opens('Only a laptop, for minikube, kind or k3d', 'laptop'), label: 'Only a laptop' };

const contents = singleFile?.contents ?? '';
const REOPEN: Command = {
  name: "Reopen this file's contents",
  applies: () => contents !== '',
  act: ({ page }) =>
    void import('../../single-file/open-contents.ts').then(({ openOwnContents }) => openOwnContents(page, contents)),
};

/** The groups of the bar's menu. */
export const MENU_COMMANDS: readonly (readonly Command[])[] = [
  [
    opens('Search the commands', 'commands', 'Control+K'),
    TOUR,
    BUILD,
    {
      name: JOURNEYS.request,
      applies: (context) => hasCluster(context) && currentVeil() === undefined,
      act: ({ run }) => startFollowing(run, { kind: 'request' }),
    },
    { name: 'Questions', act: ({ run }) => ask(run, { kind: 'run' }) },
    {
      name: 'Drill an application',
      act: ({ page }) => void import('../../drill/open-drill.ts').then(({ openDrill }) => openDrill(page)),
    },
    opens('Open your cluster', 'snapshot'),
    { ...opens('Snapshot summary', 'snapshot-summary'), applies: ({ run }) => 'snapshot' in run.options.topology },
  ],
  [REOPEN, opens('Saved runs', 'saved'), opens('Branches', 'branches'), opens('Grade homework', 'grades')],
  [opens('New cluster', 'reset'), ONLY_LAPTOP, EMPTY_CLUSTER, CONNECT, opens('Threads', 'threads')],
];

export const THEME: Command = {
  name: 'Switch between light and dark themes',
  act: () => chooseTheme(useTheme.getState() === 'dark' ? 'light' : 'dark'),
};

export const themeCommand = (shown: string): Command => ({
  ...THEME,
  label: `Use the ${shown === 'dark' ? 'light' : 'dark'} theme`,
});
