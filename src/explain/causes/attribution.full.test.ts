// What the status line, Why? and the opening's answer claim about requests. The cases take turns on one cluster.
import { afterEach, beforeAll, expect, it } from 'vitest';
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { must } from '../../lib/assert.ts';
import { recentCounts } from '../../observe/selectors/load.ts';
import { SECOND } from '../../sim/env.ts';
import { outcomeOfFaults } from '../faults/outcome.ts';
import { podSpec, Watched, workload } from '../headline/watched.testing.ts';
import { asked, podsOfApp } from '../questions/asked.testing.ts';
import { attributeAll } from './attribution.ts';
import { summarizeHarm, summarizeLatency } from './harm-summary.ts';
import { suspectsText } from './suspects.ts';

const SITE = 'http://10.0.0.21:30080/';
const REASSURING = /succeeding|All is well/;
let run: Watched;

const wait = (seconds: number) => run.cluster.runFor(seconds * SECOND);
const podOn = (node: string) => must(podsOfApp(run, 'site').find(({ spec }) => spec?.nodeName === node));
const why = () => asked(run, must(run.headline.subject));

async function fault(command: string, seconds: number): Promise<void> {
  run.cluster.fault(command);
  await wait(seconds);
}

/** The status line of each of the next seconds. */
async function readings(seconds: number): Promise<string> {
  const texts: string[] = [];
  while (texts.push(run.text) < seconds) await wait(1);
  return texts.join('\n');
}

const configure = (node: string, directive: string) =>
  run.type(
    `kubectl exec ${podOn(node).metadata?.name} -- sh -c 'echo "server { listen 80; ${directive}; }" > /etc/nginx/conf.d/default.conf; nginx -s reload'`,
  );

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 2, controlPlaneNodes: false, cloud: true });
  await run.apply(workload('Deployment', 'site', podSpec({}), { replicas: 2 }));
  await run.type(
    'kubectl create service nodeport site --tcp=80 --node-port=30080',
    'kubectl apply -f ingress-nginx-cloud.yaml',
    'sleep 50',
  );
});

afterEach(async () => {
  await run.type('visit stop all');
  await fault('heal all', 16);
});

it('says that visitors get 404 from an Ingress path without a rewrite', async () => {
  const url = 'http://203.0.113.100/blog';
  await run.type("kubectl create ingress blog --class=nginx --rule='/blog*=site:80'", 'sleep 5');
  await run.type(`visit ${url} every 1s`, 'sleep 11');
  expect(await readings(5)).not.toMatch(REASSURING);
  expect(run.text).toMatch(/^Requests are failing with 404\..* The last 10 requests got 404\.$/);
  expect(why()).toMatchObject({ bad: true, effect: { kind: 'visits', url, rejected: true } });
  expect(why().details?.join()).toContain('open() "/usr/share/nginx/html/blog" failed');
  expect(recentCounts(run.model.world, url)).toMatchObject({ served: 0, failed: 0 });
  await run.type('kubectl delete ingress blog');
});

it.each(['deployment/site', 'pod/POD'])(
  'does not call hanging requests a success when %s is paused',
  async (target) => {
    await run.type(`visit ${SITE} every 200ms`, 'sleep 3');
    await fault(`pause ${target.replace('POD', podOn('worker-1').metadata?.name ?? '')}`, 3);
    expect(run.text).toMatch(/\d+ requests are still waiting for a response\.$/);
    expect(await readings(10)).not.toMatch(REASSURING);
  },
);

it.each([
  ['sysctl -w net.ipv4.ip_forward=0', 'sysctl -w net.ipv4.ip_forward=1'],
  ['iptables -I FORWARD -j DROP', 'iptables -D FORWARD -j DROP'],
  ['ip route add POD/32 via 10.0.0.99', 'ip route del POD/32'],
  ['iptables -t nat -F KUBE-NODEPORTS', 'pkill kube-proxy'],
])('traces failed requests to `%s` over ssh', async (...lines) => {
  const [change = '', repair = ''] = lines.map(
    (line) => `ssh worker-1 ${line.replace('POD', must(podOn('worker-2').status?.podIP))}`,
  );
  await run.type(`visit ${SITE} every 500ms timeout 2s`, 'sleep 2', change, 'ssh worker-2 sysctl -w vm.swappiness=1');
  const { origin } = await run.until(/^Requests are getting no response/);
  expect([origin?.command, why().origin?.command]).toEqual([change, change]);
  await run.cluster.type(repair);
  await run.type('visit stop all');
  await run.until(/^All is well/, 120);
});

it('stops saying that requests are failing as soon as their fault is healed', async () => {
  await run.type(`visit ${SITE} every 1s timeout 3s`);
  for (const command of ['http-error 503 100% svc/site', 'partition svc/site', 'pause worker-1']) {
    await fault(command, 14);
    expect(run.text).toMatch(/are (failing|getting no response)/);
    await fault('heal all', 0.01);
    expect(await readings(12)).not.toMatch(/are (failing|getting no response)/);
  }
});

it('stops reporting a Pod’s failed connections when their fault is healed', async () => {
  await fault('partition svc/site', 1);
  await run.type(
    "kubectl run caller --image=busybox -- sh -c 'wget -T 1 site; wget -T 1 site; sleep 600'",
    'kubectl wait pod caller --for=condition=Ready; sleep 4',
  );
  expect(run.text).toContain('Pod caller failed to connect');
  await fault('heal all', 0.01);
  expect(await readings(20)).not.toContain('failed to connect');
  await run.type('kubectl delete pod caller --now');
});

it('traces a few samples of heavy traffic, and never goes back to a request', async () => {
  const samplesUntil = (end: number) => {
    const failed = run.model.history.answers.items.filter(({ at, status }) => at <= end && status === 502);
    return [...attributeAll({ ...run.model, epoch: DEFAULT_EPOCH }, failed).values()].map(({ visit }) => visit.at);
  };
  await run.type(`visit ${SITE} every 50ms`);
  await fault('http-error 502 100% svc/site', 6);
  const early = samplesUntil(run.cluster.now - 4 * SECOND);
  expect(early.length).toBeGreaterThan(30);
  expect(new Set(early).size).toBeLessThanOrEqual(10);
  await wait(3);
  const all = samplesUntil(run.cluster.now);
  expect(all.slice(0, early.length)).toEqual(early);
  expect(new Set(all.slice(early.length)).size).toBeLessThanOrEqual(5);
});

it('sums up a run by the most common cause of its failures, and by where its time went', async () => {
  await run.type(`visit ${SITE} every 200ms`, 'sleep 2');
  const from = run.cluster.now;
  const facts = { world: run.model.world, history: run.model.history, epoch: DEFAULT_EPOCH };
  await fault('latency deployment/site 200ms', 3);
  expect(summarizeHarm(facts, from, 'failed')).toBeUndefined();
  expect(summarizeLatency(facts, from)?.text).toMatch(/^The request at p95 spent \d+% of its time in the network\.$/);
  await fault('heal all', 1);
  await run.type('kubectl set selector service/site app=none', 'sleep 8');
  expect(summarizeHarm(facts, from, 'failed')?.text).toMatch(/^Requests have been failing for \d s/);
  await run.type('kubectl set selector service/site app=site');
  await wait(3);
  expect(summarizeHarm(facts, from, 'failed')?.text).toMatch(
    /^Requests failed for \d s(, mostly)? because Service site had no Ready Pod\.$/,
  );
  expect(summarizeHarm(facts, run.cluster.now - SECOND, 'failed')).toBeUndefined();
});

it('tells the failures of two faults apart', async () => {
  await run.type(`visit ${SITE} every 500ms timeout 1s`);
  await fault(`http-error 500 100% pod/${podOn('worker-1').metadata?.name}`, 1);
  await fault('partition worker-1 | worker-2', 13);
  const recent = run.model.history.answers.items.filter(({ at }) => at > run.cluster.now - 10 * SECOND);
  const errors = recent.filter(({ status }) => status === 500).length;
  const others = run.headline.origin?.command.startsWith('http-error') ? recent.length - errors : errors;
  expect(run.text).toContain(`The last ${recent.length} requests failed, ${others} of them for another reason.`);
});

it('explains the opening with the fault that harmed the requests, not with an earlier one', async () => {
  const outcome = (history = run.model.history) =>
    outcomeOfFaults({ ...run.model, history, now: run.cluster.now, epoch: DEFAULT_EPOCH, fresh: 0 });
  run.model.history.faults.items.length = 0;
  await run.type(`visit ${SITE} every 1s timeout 1s`);
  await fault('pause cp-1', 12);
  await fault('heal all', 20);
  expect(outcome()?.answer).toBe('The visitors didn’t notice: no request failed.');
  await fault('partition worker-2', 10);
  await fault('heal all', 20);
  expect(outcome()?.answer).toMatch(/^The visitors noticed for \d+ seconds: \d+ requests failed\.$/);
  expect(outcome()?.explanation).toMatch(/^The cause was partition worker-2 \(at [\d:]+\)\.$/);
  await run.type('visit http://10.0.0.21:30099/');
  expect(outcome()?.answer).toContain('Another 1 request failed, which no record ties to a fault.');
  // Without the failed requests, it would seem that none had failed.
  const { history } = run.model;
  const answers = { ...history.answers, items: history.answers.items.slice(-5, -1), dropped: 1 };
  expect(outcome({ ...history, answers })).toBeUndefined();
});

it('reports redirects and mixed statuses as they were seen, and offers a change that spoils only some requests', async () => {
  await run.type(`visit ${SITE} every 500ms`);
  await configure('worker-1', 'return 301 /new');
  await wait(11);
  expect(run.text).toMatch(/ \d+ of the last 20 requests got a redirect \(301\), which visitors don't follow\.$/);
  await configure('worker-1', 'return 403');
  await wait(30);
  expect(await readings(5)).not.toMatch(REASSURING);
  expect(run.text).toMatch(/ \d+ of the last 20 requests got 403\.$/);
  expect(why().suspects?.[0]?.command).toContain('return 403');
  await configure('worker-2', 'return 404');
  await wait(11);
  expect(run.text).toContain('The last 20 requests got 403 or 404.');
  await configure('worker-2', 'return 500');
  await wait(11);
  expect(run.text).toMatch(/requests failed\. \d+ of the last 20 requests got 403\.$/);
  expect(suspectsText([])).not.toMatch(/nothing .* links/);
});
