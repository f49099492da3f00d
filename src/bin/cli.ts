// The command `kubarium`. Each subcommand loads its code only when it runs.
import { readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { LATEST_VERSION, MINOR_VERSIONS } from '../api/releases.ts';
import { parseServeOptions, SERVE_FLAGS } from '../gateway/serve-options.ts';
import { parseWords, tokenize, UsageError } from '../lib/node-arguments.ts';
import type { Command } from './command.ts';
import { exitWith } from './exit.ts';
import { columnsOf } from './output.ts';

const COMMANDS: readonly Command[] = [
  {
    name: 'page',
    usage: '[--port 4173] [--kubeconfig FILE] [--class [--class-address IP] [--class-port 4180] [--class-name HOST]]',
    summary:
      'Serves the page locally and connects your kubectl to its cluster (the default command). With --class, students on your network can follow your run and answer your questions.',
    needsPage: true,
    async run(words, root) {
      const { PAGE_SYNTAX, servePage } = await import('./commands/page.ts');
      const { flags } = parseWords(words, PAGE_SYNTAX);
      const cache = process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache');
      await servePage(join(root, 'dist'), flags, (port) => join(cache, 'kubarium', `kubeconfig-${port}`));
    },
  },
  {
    name: 'serve',
    usage: SERVE_FLAGS,
    summary: 'Runs a headless cluster for kubectl, helm and client libraries.',
    async run(words) {
      const options = parseServeOptions(words, 'kubarium serve');
      await (await import('./commands/serve.ts')).serve(options);
    },
  },
  {
    name: 'drill',
    usage:
      'PATH…|--snapshot FILE [-f VALUES] [--set KEY=VALUE] [--fix [--write]] [--strict] [--verbose] [--only NAME,…] [--seed 1] [--kubernetes-version 1.36] [--jobs N] [--json] [--junit FILE] [--sarif FILE] [--report FILE.md] [--save DIR]',
    summary:
      'Tests your manifests against eight failures. PATH is a file, folder, kustomization or Helm chart, or - for stdin. Exits with code 0 if the application survives, 1 if it fails, and 2 if something was not judged.',
    flags: [
      ['--snapshot FILE', 'Instead of manifests, try each zone outage, power cut'],
      ['', 'and drain on a dump of your cluster. With it, --only'],
      ['', 'takes zone, machine and drain.'],
      ['--fix', 'Print one patch, tested by another drill.'],
      ['--write', 'With --fix, also apply the patch to your files.'],
      ['--strict', 'Exit with code 1 if there are warnings.'],
      ['--verbose', 'Also print assumptions, rules and every outcome.'],
      ['--only NAME,…', 'Run only some of drain, rollout, bad-rollout, crash,'],
      ['', 'machine, zone, control-plane and rush.'],
      ['--seed N', 'Vary names, placement and timing.'],
      ['--kubernetes-version V', `Test on ${MINOR_VERSIONS.join(' or ')} (default: ${LATEST_VERSION}).`],
      ['--jobs N', 'Use at most N threads (default: one per core, up to 4).'],
      ['--json', 'Print the result as JSON.'],
      ['--junit FILE', 'Write a test case for each workload and failure.'],
      ['--sarif FILE', 'Write causes and warnings for code scanning.'],
      ['--report FILE.md', 'Write Markdown, or append it to $GITHUB_STEP_SUMMARY.'],
      ['--save DIR', 'Save the runs, so that you can watch them in the page.'],
      ['-f, --values FILE', 'Render the chart with this values file. Repeatable.'],
      ['--set KEY=VALUE', 'Override a value. Also --set-string and --set-json.'],
      ['--release NAME', "Name the release (default: the chart's name)."],
      ['-n, --namespace NS', 'Install the release in this namespace.'],
    ],
    errorCode: 2,
    async run(words) {
      const { drillInThreads, trialsInThreads } = await import('../library/drill/threads.ts');
      process.exitCode = words.some((word) => /^--snapshot(=|$)/.test(word))
        ? await (await import('./commands/drill-snapshot.ts')).drillSnapshot(words, trialsInThreads)
        : await (await import('./commands/drill.ts')).drillFiles(words, drillInThreads);
    },
  },
  {
    name: 'replay',
    usage: 'FILE',
    summary: 'Replays a saved run and prints one JSON line. Exits with code 1 if the result differs.',
    async run(words, root) {
      const [file = ''] = parseWords(words, { operands: ['FILE'] }).operands;
      if (!(await (await import('./commands/replay.ts')).replayFile(file, undefined, root))) process.exitCode = 1;
    },
  },
  {
    name: 'why',
    usage: 'RECORDING [--json]',
    summary:
      'Explains what is wrong at the end of a saved run, and replays it to find a change that makes it work. Exits with code 0 if the run is healthy, 1 if it is not, and 2 if the file cannot be read.',
    errorCode: 2,
    async run(words) {
      process.exitCode = await (await import('./commands/why.ts')).explainFile(words);
    },
  },
  {
    name: 'check',
    usage: 'FILE… [--seeds 1] [--verbose]',
    summary:
      'Runs through lessons and experiments as a class would and reports errors by line. Exits with code 1 if it finds any.',
    async run(words) {
      if (!(await (await import('./commands/check.ts')).checkFiles(words))) process.exitCode = 1;
    },
  },
  {
    name: 'grade',
    usage: 'FILE|DIR… [--csv FILE] [--json] [--accept-provisional] [--gradebook FILE [--column NAME] [--overwrite]]',
    summary: 'Replays submissions from files, folders or ZIPs, and can fill in a copy of a Moodle or Canvas gradebook.',
    flags: [
      ['--csv FILE', 'Saves the results as CSV.'],
      ['--json', 'Prints the results as JSON.'],
      [
        '--gradebook FILE',
        'Fills in the points, and writes NAME-graded.csv next to NAME.csv. In Moodle, enable "Offline grading worksheet" first.',
      ],
      ['--column NAME', "The Canvas assignment's title or ID. Defaults to your assignment's title."],
      ['--overwrite', 'Replaces grades that the gradebook already has.'],
      ['--accept-provisional', 'Counts the replayed scores of exams that were taken in another version.'],
    ],
    async run(words) {
      const { threadGraders } = await import('./commands/grade-thread.ts');
      process.exitCode = await (await import('./commands/grade.ts')).gradeFiles(words, threadGraders());
    },
  },
  {
    name: 'export',
    usage: 'DIR | --single-file FILE.html [--with FILE] | --scorm FILE.zip --with FILE',
    summary:
      'Exports the page as static files for any web server, as one HTML file that needs no server, or as a SCORM package.',
    flags: [
      ['--single-file FILE', 'Writes the whole of Kubarium as one HTML file.'],
      ['--scorm FILE', 'Writes a SCORM 1.2 package that reports scores to a course platform.'],
      ['--with FILE', 'Includes a saved run, a lesson or an assignment, and opens on it.'],
    ],
    needsPage: true,
    async run(words, root) {
      if (tokenize(words).some(({ kind }) => kind === 'option'))
        return (await import('./commands/export-file.ts')).exportFile(join(root, 'dist'), words);
      const [folder = ''] = parseWords(words, { operands: ['DIR'] }).operands;
      (await import('./commands/export.ts')).exportSite(join(root, 'dist'), folder);
    },
  },
];

const usageOf = ({ name, usage }: Command): string => `kubarium ${name} ${usage}`;

function help(): string {
  const commands = COMMANDS.map((command) => `  ${usageOf(command)}\n      ${command.summary}\n`);
  const head = 'Kubarium is a simulated Kubernetes cluster that runs in a browser tab.\n\nUsage:\n';
  return `${head}${commands.join('')}  kubarium --help\n  kubarium --version`;
}

function version(root: string): string {
  const manifest: { readonly version: string } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return manifest.version;
}

/** `root`: the package's folder. Only a checkout has `buildPage`. */
export async function main(words: readonly string[], root: string, buildPage?: () => void): Promise<void> {
  const [first = '--'] = words;
  if (['help', '--help', '-h'].includes(first)) return console.log(help());
  if (['version', '--version', '-v'].includes(first)) return console.log(version(root));
  const [name, ...rest] = first.startsWith('-') ? ['page', ...words] : words;
  const command = COMMANDS.find((one) => one.name === name);
  if (command === undefined) return exitWith(`unknown command ${first}\n\n${help()}`);
  if (rest.includes('--help') || rest.includes('-h'))
    return console.log(
      `usage: ${usageOf(command)}\n\n${command.summary}\n\n${columnsOf(command.flags ?? [])}`.trimEnd(),
    );
  if (command.needsPage === true) buildPage?.();
  try {
    await command.run(rest, root);
  } catch (error) {
    exitWith(error instanceof UsageError ? `${error.message}\nusage: ${usageOf(command)}` : error, command.errorCode);
  }
}
