// Times `kubarium why` on a class of $MINUTES (60) minutes: the shop with its visitors, a few actions, and an outage near the end.
// Each command runs in a new process of this file, as cold as it would for a user.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { readJson } from './child.mjs';

const MINUTES = Number(process.env['MINUTES'] ?? 60);
const SELF = fileURLToPath(import.meta.url);
const ACTIONS = [
  'kubectl get pods',
  'kubectl scale deployment shop --replicas=4',
  'kubectl get events',
  `kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":9090}]}}'`,
];

const load = (file) => import(pathToFileURL(file).href);

export async function why(tree) {
  const { bundle } = await load(join(tree, 'scripts', 'bundle.mjs'));
  const [library, cli] = [await bundle('src/library/index.ts'), await bundle('src/bin/cli.ts')];
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-why-'));
  const file = join(folder, 'class.kubarium.json');
  const inChild = (...words) => readJson(process.execPath, [SELF, ...words], { cwd: tree });
  try {
    await inChild('record', library, file);
    const [replay] = await inChild('replay', cli, file);
    const printed = await inChild('why', cli, file);
    const figures = (step, pattern, goal) => {
      const found = printed.find(({ text }) => pattern.test(text));
      if (found === undefined) throw new Error(`the command printed no ${step}`);
      return ['time', 'CPU'].flatMap((key) => [
        { name: `why: ${MINUTES} minutes, ${key} until the ${step}`, value: found[key], unit: 's' },
        { name: `why: ${key} until the ${step} : one replay`, value: found[key] / replay[key], unit: '×', goal },
      ]);
    };
    return [
      { name: `why: ${MINUTES} minutes, CPU of one replay`, value: replay.CPU, unit: 's' },
      ...figures('diagnosis', /^At the end of the run/, 'about 1'),
      ...figures('tested change', /^With .*targetPort/m, 'about 2'),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function record(library, file) {
  const cluster = await (await load(library)).createCluster({ cloud: true });
  await cluster.type('docker push -q storefront/images/shop-1.0.yaml');
  await cluster.type('kubectl apply -f storefront/self-healing.yaml');
  await cluster.runFor('20s');
  await cluster.type('visit http://203.0.113.100/ every 500ms');
  // The setup and the outage take about a minute each.
  for (const line of ACTIONS) {
    await cluster.runFor(((MINUTES - 1.5) * 60_000) / ACTIONS.length);
    await cluster.type(line);
  }
  await cluster.runFor('1m');
  writeFileSync(file, await cluster.save());
  await cluster.stop();
}

/** Prints a JSON line for each piece of the command's output, with the seconds since the process started. */
async function timeCommand(command, cli, file) {
  console.log = (text) => {
    const { user, system } = process.cpuUsage();
    process.stdout.write(`${JSON.stringify({ text, time: process.uptime(), CPU: (user + system) / 1e6 })}\n`);
  };
  await (await load(cli)).main([command, file], process.cwd());
  // `why` exits with 1 because the run is unhealthy.
  if (command === 'why' && process.exitCode === 1) process.exitCode = 0;
}

if (process.argv[1] === SELF) {
  const [step, bundled, file] = process.argv.slice(2);
  await (step === 'record' ? record(bundled, file) : timeCommand(step, bundled, file));
}
