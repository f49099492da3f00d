// The status line and Why? after a Pod's process, or one of the services below it, is killed.
import { beforeAll, describe, expect, test } from 'vitest';
import { must } from '../../lib/assert.ts';
import { SECOND } from '../../sim/env.ts';
import { rowsOf } from '../../ui/inside/runtime/processes.ts';
import { followsLoss } from '../answers/sandbox.ts';
import { asked, podsOfApp } from '../questions/asked.testing.ts';
import { podSpec, Watched } from './watched.testing.ts';

let run: Watched;
beforeAll(
  async () => void (run = await Watched.boot({ controlPlanes: 1, workers: 1, controlPlaneNodes: false })),
  60_000,
);

const pod = () => must(podsOfApp(run, 'site')[0]);
const sandbox = () => must(run.model.world.sandboxes.get(pod().metadata.uid));
const why = () => asked(run, must(run.headline.subject));

async function start(more = {}): Promise<void> {
  run.cluster.fault('heal all');
  await run.type('kubectl delete pods --all');
  await run.apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'site-7c5ddbdf54-x2k4q' },
    spec: podSpec({ command: ['sleep', '1d'] }, more),
  });
  await run.type('kubectl wait pod --all --for=condition=Ready');
  await run.cluster.runFor(10 * SECOND);
}

describe('a killed process', { timeout: 60_000 }, () => {
  test.each([
    ['pause', {}, /sandbox counts as lost\. The kubelet restarts the containers/, 137],
    ['pause', { shareProcessNamespace: true }, /the containers die with it/, 137],
    ['shim', {}, /containerd kills containers that have no shim\./, 255],
  ])('%s with %o costs the Pod its sandbox', async (process, spec, forecast, exitCode) => {
    await start(spec);
    const before = pod().status.podIP;
    expect(followsLoss(run.model.world, sandbox(), process)).toMatch(forecast);
    run.cluster.fault(`kill ${sandbox()[process].id}`);
    await run.until(/has a new sandbox.*Its containers restarted/);
    expect(why().origin?.text).toMatch(new RegExp(`^you killed .*${process} process of site-`));
    await run.cluster.runFor(2 * SECOND);
    const { podIP, containerStatuses } = pod().status;
    expect(run.text).toContain(`changed from ${before} to ${podIP}`);
    expect(containerStatuses[0].lastState.terminated.exitCode).toBe(exitCode);
  });

  test('a restart in a new sandbox doesn’t make a crash loop of an earlier one', async () => {
    await start();
    run.cluster.fault(`kill worker-1/${sandbox().containers.get('main').id}`);
    await run.cluster.runFor(40 * SECOND);
    run.cluster.fault(`kill ${sandbox().pause.id}`);
    await run.until(/has a new sandbox.*Its containers restarted/, 60);
    await run.cluster.runFor(2 * SECOND);
    expect(pod().status.containerStatuses[0].restartCount).toBe(2);
    expect(run.text).toMatch(/^Pod \S+ has a new sandbox/);
    await run.until(/^All is well/, 15);
  });

  test('a container that restarted just before is shown to be in back-off', async () => {
    await start();
    run.cluster.fault(`kill worker-1/${sandbox().containers.get('main').id}`);
    await run.until(/restarted container main/);
    run.cluster.fault(`kill ${sandbox().pause.id}`);
    expect(await run.until(/container main is in CrashLoopBackOff.*at least 10 s/)).toMatchObject({ waits: true });
    await run.cluster.runFor(2 * SECOND);
    expect(rowsOf(run.model.world, pod(), 'worker-1').at(-1)).toMatchObject({ isInBackOff: true });
    await run.until(/has a new sandbox.*Its containers restarted/);
  });

  test('pause ends a Pod with restartPolicy Never', async () => {
    await start({ restartPolicy: 'Never' });
    run.cluster.fault(`kill ${sandbox().pause.id}`);
    await run.until(/With restartPolicy Never, the Pod ends/, 1);
    await run.cluster.runFor(5 * SECOND);
    expect(pod().status.phase).toBe('Failed');
  });

  test.each([
    ['pause', 'kubelet'],
    ['shim', 'containerd'],
  ])('%s is not replaced while %s is stopped', async (process, service) => {
    await start();
    await run.type(`ssh worker-1 systemctl stop ${service}`);
    run.cluster.fault(`kill ${sandbox()[process].id}`);
    await run.until(new RegExp(`while ${service} is`), 1);
    await run.type(`ssh worker-1 systemctl start ${service}`);
    await run.until(/has a new sandbox/, 60);
  });

  test('a container restarts in the same sandbox', async () => {
    await start();
    const { podIP } = pod().status;
    run.cluster.fault(`kill worker-1/${sandbox().containers.get('main').id}`);
    await run.until(new RegExp(`restarted container main.*still has the address ${podIP}`));
    expect(pod().status.podIP).toBe(podIP);
  });

  test.each(['containerd', 'kubelet'])('%s takes no container with it', async (service) => {
    await start();
    run.cluster.fault(`kill worker-1/${service}`);
    await run.until(new RegExp(`^${service} on worker-1 was killed`), 1);
    await run.until(new RegExp(`^systemd restarted ${service} on worker-1`));
    await run.cluster.runFor(5 * SECOND);
    expect(pod().status.containerStatuses[0]).toMatchObject({ restartCount: 0, ready: true });
  });

  test('systemd can’t be killed, and pause can’t be paused', async () => {
    expect(await run.cluster.type('fault kill worker-1/systemd')).toContain('systemd is PID 1');
    expect(await run.cluster.type(`fault pause ${sandbox().pause.id}`)).toContain('pause can only be killed');
  });
});
