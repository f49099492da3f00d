// @vitest-environment happy-dom
// What the page says about a run. Layout, dragging, focus, storage and colour contrast need the real browsers of e2e/.
import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { chooseFromMenu, click, expectText, press, query, queryAll, renderApp } from './app.testing.tsx';
import { olderVersion, smallCluster, threeControlPlanes } from './traces.testing.ts';

const statusLine = () => screen.getByRole('region', { name: 'story' });
const inspector = () => screen.getByRole('complementary', { name: 'inspector' });
const inInspector = () => within(inspector());
const answer = () => inInspector().getByRole('region', { name: 'answer' });
const causes = () => inInspector().getByRole('list', { name: 'recorded causes' });
const lastCause = () => within(causes()).getAllByRole('listitem').at(-1);
const diagram = () => screen.getByRole('application', { name: 'space-time diagram' });
const target = (id: string) => query(`[data-target="${id}"]`);

const clickButton = (name: string | RegExp, parent = () => document.body) =>
  click(() => within(parent()).getByRole('button', { name }));

async function selectPod(name: string): Promise<void> {
  await click(() => query(`[data-target^="pod:"][data-key="/registry/pods/default/${name}"]`));
  await waitFor(() => expect(inInspector().getByRole('heading', { level: 2 }).textContent).toBe(name));
}

describe('the Logs tab', () => {
  async function expectLog(component: string, line: string): Promise<void> {
    await click(() => target(`component:${component}`));
    await click(() => inInspector().getByRole('tab', { name: 'Logs' }));
    await expectText(() => screen.getByRole('tabpanel', { name: 'logs' }), line);
  }

  it("shows the scheduler's leader election, as kubectl logs does", async () => {
    const app = await renderApp(await smallCluster(), 'scheduler log searched');
    await expectLog(
      'cp-1/kube-scheduler',
      'leaderelection.go:258] "Attempting to acquire leader lease..." lock="kube-system/kube-scheduler"',
    );
    expect(app.terminalOutput()).toBe('1\n');
  });

  it('shows the startup of etcd, a kubelet and containerd', async () => {
    await renderApp(await smallCluster(), 'booted');
    await expectLog('cp-1/etcd', 'became follower at term');
    await expectLog('worker-1/kubelet', '"Starting kubelet main sync loop"');
    await expectLog('worker-1/containerd', 'RunPodSandbox for &PodSandboxMetadata{Name:kube-proxy');
  });
});

describe('the status line', () => {
  it('says that a component ignores a setting', async () => {
    const app = await renderApp(await smallCluster(), 'kubelet reconfigured');
    await expectText(statusLine, 'kubelet ignores "readOnlyPort: 10255" in its configuration file.');
    await app.advanceTo('API server reconfigured');
    await expectText(statusLine, 'kube-apiserver ignores --profiling=true. Kubarium simulates only the value false.');
  });
});

describe('the map', () => {
  it('shows versions only while they differ', async () => {
    const versionOf = (component: string) => query('[data-version]', target(`component:${component}`)).textContent;
    const app = await renderApp(await olderVersion(), 'booted');
    expect(screen.getByTitle('Kubernetes v1.35.0').textContent).toBe('v1.35');
    await waitFor(() => target('component:cp-1/kube-scheduler'));
    expect(queryAll('[data-version]')).toHaveLength(0);

    await app.advanceTo('scheduler upgraded');
    expect(versionOf('cp-1/kube-scheduler')).toBe('1.36');
    expect(queryAll('[data-version=newest]').map((tag) => tag.textContent)).toEqual(['1.36']);
    expect(versionOf('cp-1/etcd')).toBe('3.6.6');
    expect(versionOf('worker-1/kubelet')).toBe('1.35');
    expect(versionOf('worker-1/kube-proxy')).toBe('1.35');
  });

  it('removes the crown of a scheduler or controller manager whose Lease has expired', async () => {
    const leading = (component: string) => `[data-target$="/${component}"][data-leads="true"]`;
    const app = await renderApp(await threeControlPlanes(), 'worker-2 powered off');
    expect(queryAll(leading('kube-scheduler'))).toHaveLength(1);
    const formerLeader = query(leading('kube-scheduler'));

    await app.advanceTo('quorum lost');
    expect(queryAll(leading('kube-scheduler'))).toHaveLength(0);
    expect(queryAll(leading('kube-controller-manager'))).toHaveLength(0);
    await click(() => formerLeader);
    await expectText(answer, 'etcd has no quorum');
  });
});

describe('the etcd log', () => {
  it('shows elections, and a lost quorum until it returns', async () => {
    const log = () => screen.getByRole('region', { name: 'etcd log' });
    const app = await renderApp(await threeControlPlanes(), 'worker-2 powered off');
    await expectText(log, /etcd election cp-\d leads in term 3/);
    expect(log().textContent).not.toContain('quorum');
    await app.advanceTo('quorum lost');
    await expectText(log, /etcd lost its quorum all writes fail$/);
    await app.advanceTo('quorum back');
    await expectText(log, /all writes fail.*etcd has a quorum again.*etcd election/);
  });
});

describe('Why?', () => {
  it('identifies a stand-in, and tells it apart from a new Pod with the same name', async () => {
    const app = await renderApp(await smallCluster(), 'first twin running');
    await selectPod('twin');
    await expectText(inspector, 'Kubarium does not run this program. A stand-in answers on port 8080.');

    await app.advanceTo('second twin running');
    await expectText(answer, 'It was deleted at');
    await selectPod('twin');
    await expectText(inspector, 'Kubarium runs a model of nginx,');
    await expectText(lastCause, 'you typed kubectl run twin --image=nginx');
  });

  it('traces a new Pod on a healed machine back to the command that created it', async () => {
    const app = await renderApp(await smallCluster(), 'worker-1 powered off');
    await click(() => within(target('machine:worker-1')).getByText('worker-1'));
    await expectText(answer, "NotReady because its kubelet isn't renewing its Lease");
    await expectText(answer, 'worker-1 has no power');

    await app.advanceTo('Pod running on healed worker-1');
    await selectPod('test');
    await expectText(answer, 'It is running on worker-1.');
    await expectText(lastCause, 'you typed kubectl run test');
    expect(causes().textContent).not.toContain('heal');
  });

  it('names the webhook that mutated a Pod, denied a request or is blocking a controller', async () => {
    const app = await renderApp(await smallCluster(), 'Pod mutated');
    await selectPod('good');
    await clickButton('Which webhook or policy?', inspector);
    await expectText(answer, 'The webhook label.guard.example.org changed /metadata/labels/added-label');

    await app.advanceTo('Pod denied');
    await clickButton('Follow my command');
    await clickButton('Did it commit?', statusLine);
    await expectText(answer, 'The webhook check.guard.example.org denied the request to create Pod bad.');

    await app.advanceTo('webhook down');
    await press('Escape');
    await expectText(statusLine, 'label.guard.example.org is failing, so the API server rejects');
    await clickButton('Why?', statusLine);
    await expectText(answer, 'Its Service guard/guard has no Ready Pods.');
    await expectText(causes, '--replicas=0');
  });
});

describe('Questions', () => {
  const renderOutage = async () => renderApp(await threeControlPlanes(), 'worker-2 powered off');
  const questionList = () => inInspector().getByRole('list', { name: 'questions' });

  async function ask(question: RegExp): Promise<void> {
    await chooseFromMenu('Questions');
    await clickButton(question, questionList);
  }

  it('answers each of the fourteen questions in at most seven rows', async () => {
    await renderOutage();
    await chooseFromMenu('Questions');
    expect(within(await waitFor(questionList)).getAllByRole('button')).toHaveLength(14);
    for (const [question, sentence] of [
      [/Who leads etcd/, /^cp-\d is the leader for term \d because its election timeout expired/],
      [/Did my write commit/, /^Yes: etcd committed it as entry \d+/],
      [/What is in the log/, /^The log on cp-\d holds/],
      [/Who created this object/, /created it at/],
      [/Why is this Pod here/, /worker-\d/],
      [/Why is it Pending/, /^No node fits \(2 nodes: didn't match/],
      [/Why was it deleted/, /^Your command deleted it: k run brief/],
      [/What does the scheduler believe/, /^It believes that 5 of 5 nodes are Ready and 1 of \d+ Pods are unscheduled/],
      [
        /Why 50 s/,
        /^The node controller waits 50 s for worker-2 to renew its Lease, and then web-\S+ tolerates the taint for 300 s/,
      ],
      [/still get traffic/, /^The API still shows the Pod as Ready/],
      [/Why a 503/, /^Timed out: worker-2 is down/],
      [/Which rule routed/, /^Rule KUBE-SEP-\w+ on worker-1 forwarded it to 10\.244/],
      [/What happens if I kill it/, /^Node worker-1 becomes NotReady/],
      [/happened otherwise/, /^To find out, replay this run/],
    ] as const) {
      await ask(question);
      await expectText(() => query('b', answer()), sentence);
      const lists = inInspector().getAllByRole('list', { name: /recorded causes|path of the request/ });
      const rows = lists.flatMap((list) => within(list).queryAllByRole('listitem'));
      expect(rows.length, question.source).toBeGreaterThan(0);
      expect(rows.length, question.source).toBeLessThanOrEqual(7);
    }
  });

  it('opens with "?", and shows the moment, place and etcd entry of a step', async () => {
    const questions = () => inInspector().getByRole('group', { name: 'questions' });
    const etcdLog = () => screen.getByRole('region', { name: 'etcd log' });
    await renderOutage();
    await click(() => query('[data-target^="pod:"][data-key^="/registry/pods/default/web-"]'));
    await click(() => inInspector().getByRole('tab', { name: 'YAML' }));
    await press('?');
    await expectText(() => within(questions()).getByRole('button', { pressed: true }), /^Why this state\?$/);
    await clickButton('Who made it?', questions);
    const presentAnswer = answer().textContent;

    await clickButton(/creates ReplicaSet/, causes);
    await screen.findByRole('button', { name: /Back to now/ });
    await waitFor(() => expect(queryAll('[data-hop] [data-frame]')).toHaveLength(1));
    await expectText(() => query('[aria-selected="true"]', etcdLog()), 'ReplicaSet web-');
    // The answer stays, although the Pod doesn't exist yet at this moment.
    expect(answer().textContent).toBe(presentAnswer);

    // The entry's card loads lazily, and the inspector has a button with the same name.
    await screen.findByLabelText('Back to the log');
    await click(() => screen.getAllByRole('button', { name: 'Diagram of the write' }).at(-1));
    await within(await waitFor(diagram)).findByLabelText(/replicasets\/default\/web-/);
    await press('Escape', diagram());
    await clickButton(/Back to now/);
    expect(queryAll('[data-hop]')).toHaveLength(0);
  });

  it('draws a failed request and an election', async () => {
    await renderOutage();
    await ask(/Why a 503/);
    await clickButton('Diagram of the request', inspector);
    await expectText(() => query('[data-gap]', diagram()), '1.0 sno response');
    expect(queryAll('[data-lost]', diagram())).toHaveLength(4);
    await press('Escape', diagram());

    await ask(/Who leads etcd/);
    await clickButton('Diagram of the election', inspector);
    await expectText(diagram, 'no heartbeat');
    expect(queryAll('[data-lane]', diagram())).toHaveLength(3);
    expect(queryAll('[data-leads="true"]', diagram())).toHaveLength(2);
  });

  it('steps through the diagram of a write with the keyboard, and lists its messages', async () => {
    const currentStep = () => within(query('[data-records]')).getByRole('status');
    await renderOutage();
    await clickButton('Follow my command');
    fireEvent.change(await screen.findByRole('combobox', { name: 'command' }), { target: { selectedIndex: 1 } });
    await clickButton('Did it commit?', statusLine);
    await clickButton('Diagram of the write', inspector);
    await press('ArrowRight', await waitFor(diagram));
    await expectText(currentStep, /^1 of \d+, at 0 ms: kubectl sends POST pods to load balancer\.$/);
    await press('End', diagram());
    await expectText(currentStep, 'load balancer sends 201 to kubectl.');
    await click(() => screen.getByRole('radio', { name: 'list' }));
    await screen.findByRole('region', { name: 'messages' });
  });
});
