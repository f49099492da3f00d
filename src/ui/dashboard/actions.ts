import type { ApiResource } from '../../cli/kubectl/discovery.ts';
import { shellWord } from '../../lib/shell-word.ts';
import { copyText } from '../base/copy-text.ts';
import { argumentsOf, type Cluster, type Reference } from './cluster.ts';
import { useDashboard, type Question } from './dashboard-store.ts';
import { runKubectl } from './kubectl.ts';

/** Something to do with an object. The keys are those of k9s. */
export interface Action {
  readonly key: string;
  readonly word: string;
  readonly changes: boolean;
  /** It works on several objects together. */
  readonly many?: true;
  applies(resource: ApiResource): boolean;
  /** `all`: the objects that the user has marked, or the same one. */
  run(cluster: Cluster, reference: Reference, all: readonly Reference[]): void;
}

/** `S` is another action of the key s, for other kinds. */
export function keyName(key: string): string {
  return key === 'ctrl-d' ? 'Ctrl + D' : key === 'F' ? 'Shift + F' : key.toLowerCase();
}

const can =
  (verb: string) =>
  ({ verbs }: ApiResource): boolean =>
    verbs.includes(verb);
/** A custom kind may have the same plural. Its group has a dot. */
const is =
  (...plurals: readonly string[]) =>
  ({ plural, group }: ApiResource): boolean =>
    plurals.includes(plural) && !group.includes('.');

/** `deployments/web in dev`, or `3 deployments` */
function nameOf(...[first, ...others]: readonly Reference[]): string {
  const kind = first?.type.split('.')[0] ?? '';
  if (others.length === 0) return `${kind}/${first?.name ?? ''}${first?.namespace ? ` in ${first.namespace}` : ''}`;
  return `${others.length + 1} ${others.every(({ type }) => type === first?.type) ? kind : 'objects'}`;
}

/** kubectl works on one namespace at a time. */
function inNamespaces(all: readonly Reference[], command: (names: readonly string[]) => readonly string[]): string[][] {
  const spaces = [...new Set(all.map(({ namespace }) => namespace))];
  return spaces.map((space) => [...command(argumentsOf(...all.filter(({ namespace }) => namespace === space)))]);
}

const commandLine = (argv: readonly string[]): string => ['kubectl', ...argv].map(shellWord).join(' ');

function show(title: string, about: Reference, argv: readonly string[], follows = false): void {
  useDashboard.getState().go({ view: 'text', title, argv, about, follows });
}

function ask(question: Question): void {
  useDashboard.getState().set({ question });
}

/** Runs a command in a terminal. Where there is none, the user gets the command to run it elsewhere. */
function inTerminal({ type }: Cluster, command: string): void {
  if (type !== undefined) return type(command);
  copy(command, 'Copied. Run it in your terminal.');
}

/** `done`: the message after a success. */
export function copy(text: string, done?: string): void {
  const say = (said: string, bad: boolean): void =>
    useDashboard.getState().set({ said: { command: text, text: said, bad } });
  copyText(text).then(
    () => done !== undefined && say(done, false),
    () => say('The browser blocked clipboard access. Select the text and press Ctrl+C.', true),
  );
}

export const ACTIONS: readonly Action[] = [
  {
    key: 'd',
    word: 'Describe',
    changes: false,
    applies: can('get'),
    run: (_, about) => show('Describe', about, ['describe', ...argumentsOf(about)]),
  },
  {
    key: 'y',
    word: 'YAML',
    changes: false,
    applies: can('get'),
    run: (_, about) => show('YAML', about, ['get', ...argumentsOf(about), '-o', 'yaml']),
  },
  {
    key: 'l',
    word: 'Logs',
    changes: false,
    applies: is('pods', 'deployments', 'statefulsets', 'daemonsets', 'replicasets', 'replicationcontrollers', 'jobs'),
    run(_, about) {
      const pods = about.type === 'pods' ? [] : ['--all-pods', '--prefix', '--max-log-requests=50'];
      show('Logs', about, ['logs', '-f', '--tail=500', '--all-containers', ...pods, ...argumentsOf(about)], true);
    },
  },
  {
    key: 'p',
    word: 'Previous logs',
    changes: false,
    applies: is('pods'),
    run: (_, about) => show('Previous logs', about, ['logs', '--previous', '--tail=500', ...argumentsOf(about)], true),
  },
  {
    key: 's',
    word: 'Shell',
    changes: true,
    applies: is('pods', 'nodes'),
    run(cluster, about) {
      const command =
        about.type === 'nodes' ? `ssh ${about.name}` : `kubectl exec -it ${about.name} -n ${about.namespace} -- sh`;
      inTerminal(cluster, command);
    },
  },
  {
    key: 'e',
    word: 'Edit',
    changes: true,
    applies: can('patch'),
    run(cluster, about) {
      const argv = ['edit', ...argumentsOf(about)];
      // The page's editor belongs to its terminals.
      if (cluster.type === undefined) void perform(cluster, argv);
      else cluster.type(commandLine(argv));
    },
  },
  {
    key: 'S',
    word: 'Scale',
    changes: true,
    many: true,
    applies: ({ subresources }) => subresources.includes('scale'),
    run: (cluster, about, all) =>
      // A Scale leaves out a count of zero, so the kind tells that the server has answered.
      void valueOf(cluster, about, '{.kind} {.spec.replicas}', '--subresource=scale').then((value) =>
        ask({
          text: `Scale ${nameOf(...all)}:`,
          confirm: 'Scale',
          fields: [{ label: 'replicas', value: value && (value.split(' ')[1] || '0'), type: 'number' }],
          run: ([replicas]) =>
            void perform(cluster, ...inNamespaces(all, (names) => ['scale', ...names, `--replicas=${replicas}`])),
        }),
      ),
  },
  {
    key: 'i',
    word: 'Set image',
    changes: true,
    applies: is('deployments', 'statefulsets', 'daemonsets'),
    run: (cluster, about) => void askForImages(cluster, about),
  },
  {
    key: 'F',
    word: 'Port-forward',
    changes: false,
    applies: is('pods', 'services', 'deployments', 'statefulsets'),
    run(cluster, about) {
      const path = about.type === 'services' ? '{.spec.ports[0].port}' : '{..containerPort}';
      void valueOf(cluster, about, path).then((value) => {
        const port = value.split(' ')[0] || '80';
        ask({
          text: `Forward a local port to ${nameOf(about)}:`,
          confirm: 'Forward',
          fields: [{ label: 'local:remote', value: `8080:${port}`, type: 'text' }],
          run: ([ports = '']) =>
            inTerminal(
              cluster,
              `${commandLine(['port-forward', ...argumentsOf(about), ...ports.trim().split(/\s+/)])} &`,
            ),
        });
      });
    },
  },
  {
    key: 'x',
    word: 'Decode',
    changes: false,
    applies: is('secrets'),
    run: (_, about) => show('Decoded', about, ['get', ...argumentsOf(about), '-o', `go-template=${DECODED}`]),
  },
  {
    key: 'r',
    word: 'Restart',
    changes: true,
    many: true,
    applies: is('deployments', 'statefulsets', 'daemonsets'),
    run: (cluster, _, all) =>
      ask({
        text: `Restart ${nameOf(...all)}? All Pods will be replaced gradually.`,
        confirm: 'Restart',
        run: () => void perform(cluster, ...inNamespaces(all, (names) => ['rollout', 'restart', ...names])),
      }),
  },
  {
    key: 't',
    word: 'Run now',
    changes: true,
    applies: is('cronjobs'),
    run: (cluster, about) =>
      void perform(cluster, [
        ...['create', 'job', `${about.name}-manual-${Math.floor(cluster.now() / 1_000_000) % 100_000}`],
        ...[`--from=cronjob/${about.name}`, '-n', about.namespace],
      ]),
  },
  {
    key: 'c',
    word: 'Cordon',
    changes: true,
    applies: is('nodes'),
    run: (cluster, { name }) => void perform(cluster, ['cordon', name]),
  },
  {
    key: 'u',
    word: 'Uncordon',
    changes: true,
    applies: is('nodes'),
    run: (cluster, { name }) => void perform(cluster, ['uncordon', name]),
  },
  {
    key: 'r',
    word: 'Drain',
    changes: true,
    applies: is('nodes'),
    run: (cluster, { name }) =>
      ask({
        text: `Drain ${name}? This evicts all its Pods except DaemonSet Pods.`,
        confirm: 'Drain',
        run: () => void perform(cluster, ['drain', name, '--ignore-daemonsets', '--delete-emptydir-data']),
      }),
  },
  {
    key: 'ctrl-d',
    word: 'Delete',
    changes: true,
    many: true,
    applies: can('delete'),
    run: (cluster, _, all) =>
      ask({
        text: `Delete ${nameOf(...all)}?`,
        confirm: 'Delete',
        run: () => void perform(cluster, ...inNamespaces(all, (names) => ['delete', ...names, '--wait=false'])),
      }),
  },
];

/** The actions that are possible for all these objects. */
export function actionsFor(
  all: readonly Reference[],
  kinds: ReadonlyMap<string, ApiResource>,
  readOnly: boolean,
): readonly Action[] {
  const resources = all.map(({ type }) => kinds.get(type));
  return ACTIONS.filter(
    (action) =>
      (all.length < 2 || action.many === true) &&
      !(readOnly && action.changes) &&
      resources.every((resource) => resource !== undefined && action.applies(resource)),
  );
}

const DECODED = '{{range $name, $value := .data}}{{$name}}: {{$value | base64decode}}{{"\\n"}}{{end}}';

/** One line for each container, with its name and its image. Init containers come last. */
const IMAGES = ['containers', 'initContainers']
  .map((list) => `{range .spec.template.spec.${list}[*]}{.name} {.image}{"\\n"}{end}`)
  .join('');

async function askForImages(cluster: Cluster, about: Reference): Promise<void> {
  const lines = (await valueOf(cluster, about, IMAGES)).split('\n').filter((line) => line !== '');
  // Without the containers' names there is nothing to set, and this shows why the request fails.
  if (lines.length === 0) return perform(cluster, ['get', ...argumentsOf(about)]);
  const containers = lines.map((line) => {
    const [name = '', ...image] = line.split(' ');
    return { name, image: image.join(' ') };
  });
  ask({
    text: `New image for ${nameOf(about)}:`,
    confirm: 'Set image',
    fields: containers.map(({ name, image }) => ({ label: `image of ${name}`, value: image, type: 'text' })),
    run(values) {
      const changes = containers.flatMap(({ name, image }, index) => {
        const wanted = values[index]?.trim() ?? image;
        return wanted === image ? [] : `${name}=${wanted}`;
      });
      if (changes.length > 0) void perform(cluster, ['set', 'image', ...argumentsOf(about), ...changes]);
    },
  });
}

/** A field of an object, or '' if nobody answers. */
async function valueOf(cluster: Cluster, about: Reference, path: string, ...flags: readonly string[]): Promise<string> {
  let value = '';
  const argv = ['get', ...argumentsOf(about), '-o', `jsonpath=${path}`, ...flags];
  const code = await runKubectl(cluster, argv, (text) => (value += text)).ended;
  return code === 0 ? value : '';
}

/** Runs commands one after the other and shows them with their output. */
export async function perform(cluster: Cluster, ...commands: readonly (readonly string[])[]): Promise<void> {
  const { set } = useDashboard.getState();
  const command = commands.map(commandLine).join('; ');
  let text = '';
  const say = (bad: boolean): void => set({ said: { command, text: text.trim(), bad } });
  set({ question: undefined, marked: new Map() });
  say(false);
  let failed = false;
  for (const argv of commands) {
    const code = await runKubectl(cluster, argv, (more) => {
      text += more;
      say(failed);
    }).ended;
    failed ||= code !== 0;
  }
  say(failed);
}
