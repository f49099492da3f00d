import { beforeAll, expect, it } from 'vitest';
import { Cluster, DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { newsAt } from '../../explain/faults/fault-news.ts';
import { hasSeenAllWorkloads, mysteryAnswers } from '../../explain/mystery/answers.ts';
import { evidenceOf } from '../../explain/mystery/evidence.ts';
import { must } from '../../lib/assert.ts';
import { invariants } from '../../observe/invariants/index.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { mysteryCommand } from '../../faults/mystery.ts';
import { exampleNamed, setUpCommands, visitCommands } from '../examples/examples.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';

const topology = parseTopology({ controlPlanes: 1, workers: 1, controlPlaneNodes: false, cloud: true });
const model = createModel();
const cluster = new Cluster({ topology, onTrace: (events) => events.forEach((event) => foldEvent(model, event)) });
const type = (line: string) => cluster.type(line, 2 * MINUTE);
const checkout = must(exampleNamed('checkout'));
const lastFault = () => must(model.history.faults.items.at(-1));

/** Each answer that checkout offers, with the evidence that tells it from the others. */
const CLUES: Readonly<Record<string, RegExp>> = {
  'dns-error deploy/shop': /checkout failed \(503\).*began to log.*DNS lookups by shop failed/s,
  'http-error 500 50% svc/payments': /100\/ kept their status.*checkout failed \(503\).*to payments got status 500/s,
  'http-error 500 50% svc/shop': /100\/ failed \(500\).*checkout failed \(500\)/s,
  'latency 400ms svc/payments': /100\/ kept their status.*checkout took about 8\d\d ms/s,
  'latency 400ms svc/redis': /100\/ took about 8\d\d ms.*checkout took about 8\d\d ms/s,
  'latency 750ms svc/shop': /100\/ took about 1\.5 s.*checkout took about 1\.5 s/s,
  'memory-leak 20Mi/s deploy/payments': /container of payments reached \d{3}Mi of memory/,
  'memory-leak 20Mi/s deploy/redis': /container of redis reached \d{3}Mi/,
  'memory-leak 20Mi/s deploy/shop': /container of shop reached \d{3}Mi/,
  'partition svc/payments': /log “checkout failed: payments.*to payments never arrived\.$/s,
  'partition svc/redis': /log “basket unavailable.*to redis never arrived\.$/s,
  'partition svc/shop': /100\/ failed \(no response\).*to shop never arrived\.$/s,
  'pause deploy/payments': /checkout failed \(503\).*probes of payments failed/s,
  'pause deploy/shop': /100\/ failed \(no response\).*probes of shop failed/s,
};

beforeAll(async () => {
  await cluster.boot();
  for (const line of setUpCommands(checkout)) await type(line);
  await type('kubectl wait deployments --all -A --for=condition=Available --timeout=90s');
  await cluster.runFor(15 * SECOND);
});

it('offers nothing without traffic, and then the same answers whenever it looks', async () => {
  expect([mysteryAnswers(model, 1), hasSeenAllWorkloads(model)]).toEqual([[], false]);
  const scene = { world: model.world, machines: machinesOf(topology).hosts };
  for (const line of visitCommands(scene, must(checkout.visits))) await type(line);
  for (const seconds of [4, 7.3, 30]) {
    await cluster.runFor(seconds * SECOND);
    expect([mysteryAnswers(model, 1), hasSeenAllWorkloads(model)]).toEqual([Object.keys(CLUES), true]);
  }
});

it('gives each answer evidence that fits no other', async () => {
  for (const command of Object.keys(CLUES)) {
    cluster.fault(command);
    await cluster.runFor(12 * SECOND);
    const evidence = evidenceOf({ ...model, epoch: DEFAULT_EPOCH }, lastFault()).map(({ text }) => text);
    const fitting = Object.keys(CLUES).filter((each) => CLUES[each]?.test(evidence.join('\n')));
    expect(fitting, evidence.join('\n')).toEqual([command]);
    cluster.fault('heal all');
    await cluster.runFor(10 * SECOND);
  }
});

it('gives no evidence that comes from the student’s own fault', async () => {
  cluster.fault('memory-leak 1Mi/s deploy/payments');
  await cluster.runFor(SECOND);
  const hidden = lastFault();
  cluster.fault('pause deploy/payments');
  await cluster.runFor(15 * SECOND);
  const evidence = evidenceOf({ ...model, epoch: DEFAULT_EPOCH }, hidden).map(({ text }) => text);
  expect(evidence.join('\n')).not.toMatch(/failed|began to log/);
  expect(evidence).toContainEqual(expect.stringMatching(/checkout had errors or delays, but no record ties them/));
  cluster.fault('heal all');
  await cluster.runFor(10 * SECOND);
});

it('keeps the fault out of the news, the checks and the terminal’s errors', async () => {
  cluster.fault(mysteryCommand(7, mysteryAnswers(model, 7)));
  await cluster.runFor(SECOND);
  const { id, at, command, mystery } = lastFault();
  expect(mystery?.answers.map((answer) => answer.command)).toContain(command);
  expect(newsAt(model.history, model.world, at)).toMatch(/^Something is broken\./);
  const exemptions = invariants.flatMap(({ name }) => model.checks.exemptionsOf(name, cluster.now));
  expect(exemptions).toContain('Controllers may be slow after “mystery 7”.');
  expect(await type('fault heal x')).toContain(`active: ${id} (a mystery)`);
  expect(await type(`fault resize ${id} 1s`)).toContain('is a mystery');
  await type('fault heal mystery');
  expect(model.world.faults.size).toBe(0);
});

it('offers an arrow only once its Service has a second caller', async () => {
  await type(
    'kubectl create deployment till --image=busybox -- sh -c "while sleep 1; do wget -qO- payments/pay; done"',
  );
  await cluster.runFor(10 * SECOND);
  expect(mysteryAnswers(model, 1).filter((command) => /^partition .*->/.test(command))).toEqual([
    'partition deploy/shop -> svc/payments',
    'partition deploy/till -> svc/payments',
  ]);
});

it('fits a leak to the memory limit, and shows the OOM kill with a command that confirms it', async () => {
  await type('kubectl set resources deployment/redis --limits=memory=90Mi');
  await cluster.runFor(15 * SECOND);
  const command = mysteryAnswers(model, 1).find((each) => /^memory-leak .*redis/.test(each));
  expect(command).toBe('memory-leak 2Mi/s deploy/redis');
  await type('visit stop all; kubectl delete deployment till');
  cluster.fault(must(command));
  await cluster.runFor(50 * SECOND);
  const clue = evidenceOf({ ...model, epoch: DEFAULT_EPOCH }, lastFault()).find(({ text }) =>
    text.includes('OOMKilled'),
  );
  expect(await type(must(clue?.command))).toMatch(/Reason: +OOMKilled/);
});
