import { paths, type Laptop } from './complete-paths.ts';

const VALUES = '--values --set --set-file --set-json --set-string';
const HOOKS = '--dry-run --no-hooks --timeout --wait';
const DEPLOY = `${VALUES} ${HOOKS} --create-namespace --dependency-update --description --force-conflicts --output --repo
  --rollback-on-failure --skip-crds --take-ownership --version --wait-for-jobs`;

/** Each command's arguments and everyday flags. Importing the commands would load all of Helm, so a test keeps this in step. */
export const HELM_SYNTAX: Readonly<Record<string, string>> = {
  create: 'NAME',
  'dependency build': 'PATH',
  'dependency list': 'PATH',
  'dependency update': 'PATH',
  env: '',
  'get all': 'RELEASE --revision',
  'get hooks': 'RELEASE --revision',
  'get manifest': 'RELEASE --revision',
  'get metadata': 'RELEASE --output --revision',
  'get notes': 'RELEASE --revision',
  'get values': 'RELEASE --all --output --revision',
  history: 'RELEASE --max --output',
  install: `NAME CHART ${DEPLOY} --generate-name`,
  lint: `PATH ${VALUES} --strict`,
  list: '--all-namespaces --date --deployed --failed --filter --output --pending --selector --short --uninstalled',
  package: 'PATH --app-version --destination --version',
  pull: 'CHART --destination --repo --untar --version',
  'repo add': 'NAME --force-update',
  'repo index': 'PATH --url',
  'repo list': '--output',
  'repo remove': 'REPO',
  'repo update': 'REPO',
  rollback: `RELEASE REVISION ${HOOKS} --force-conflicts`,
  'search repo': 'REPO --output --version --versions',
  'show all': 'CHART --repo --version',
  'show chart': 'CHART --repo --version',
  'show crds': 'CHART --repo --version',
  'show readme': 'CHART --repo --version',
  'show values': 'CHART --repo --version',
  status: 'RELEASE --output --revision',
  template: `CHART CHART ${VALUES} --include-crds --output-dir --repo --show-only --skip-tests --version`,
  test: 'RELEASE --filter --logs --timeout',
  uninstall: `RELEASE ${HOOKS} --keep-history`,
  upgrade: `RELEASE CHART ${DEPLOY} --history-max --install --reset-values --reuse-values`,
  version: '--short',
};

const ALIASES = new Map(
  Object.entries({ del: 'uninstall', delete: 'uninstall', dep: 'dependency', hist: 'history', ls: 'list' }),
);

const FLAG_VALUES: readonly (readonly [RegExp, string])[] = [
  [/^(?:-n|--namespace)$/, 'NAMESPACE'],
  [/^(?:-o|--output)$/, 'FORMAT'],
  [/^(?:-f|--values|--destination|--output-dir)$/, 'PATH'],
  [/^--revision$/, 'REVISION'],
  [/^(?:-[ls]|--(?:set[-a-z]*|description|filter|history-max|max|repo|show-only|timeout|version))$/, 'TEXT'],
];
const valueAfter = (flag = ''): string | undefined => FLAG_VALUES.find(([pattern]) => pattern.test(flag))?.[1];

/** `words` follow `helm` and end with the unfinished one. `names` lists the cluster's objects of a type. */
export function helmCandidates(words: readonly string[], names: (type: string) => string[], laptop: Laptop): string[] {
  const word = words.at(-1) ?? '';
  const plain = words.slice(0, -1).filter((each, i) => !each.startsWith('-') && valueAfter(words[i - 1]) === undefined);
  const typed = plain.map((each, i) => `${i === 0 ? (ALIASES.get(each) ?? each) : each} `).join('');
  const commands = Object.keys(HELM_SYNTAX);
  const command = commands.find((each) => typed.startsWith(`${each} `));
  const syntax = HELM_SYNTAX[command ?? '']?.split(/\s+/) ?? [];
  if (word.startsWith('-')) return [...syntax, '--debug', '--help', '--namespace'];
  const args = plain.slice(command?.split(' ').length);
  const revisions = names('secrets').map((name) => /^sh\.helm\.release\.v1\.(.+)\.v(\d+)$/.exec(name) ?? []);
  const candidates: Record<string, () => (string | undefined)[]> = {
    COMMAND: () => commands.filter((each) => each.startsWith(typed)).map((each) => each.split(' ')[plain.length]),
    NAMESPACE: () => names('namespaces'),
    FORMAT: () => ['json', 'table', 'yaml'],
    RELEASE: () => revisions.map(([, release]) => release),
    REVISION: () => revisions.filter(([, release]) => release === args[0]).map(([, , revision]) => revision),
    REPO: () => repositories(laptop),
    PATH: () => paths(laptop, word),
    CHART: () => [...paths(laptop, word).filter((path) => /(?:\/|\.tgz)$/.test(path)), ...charts(laptop, word)],
  };
  const expected = valueAfter(words.at(-2)) ?? (command === undefined ? 'COMMAND' : syntax[args.length]);
  return [...new Set(candidates[expected ?? '']?.())].filter((candidate) => candidate !== undefined);
}

function repositories({ files }: Laptop): string[] {
  const config = files.get('.config/helm/repositories.yaml') ?? '';
  return [...config.matchAll(/^[- ] name: (\S+)$/gm)].map(([, name = '']) => name);
}

function charts(laptop: Laptop, word: string): string[] {
  return repositories(laptop).flatMap((repository) => {
    if (!word.startsWith(`${repository}/`)) return `${repository}/`;
    const names = laptop.files.get(`.cache/helm/repository/${repository}-charts.txt`)?.match(/\S+/g) ?? [];
    return names.map((name) => `${repository}/${name}`);
  });
}
