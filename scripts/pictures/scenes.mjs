// Each scene opens one cluster, and takes the pictures that it can give.
import { Studio } from './studio.mjs';
import { exam, examReview } from './exam-scenes.mjs';

const SMALL = 'controlPlanes=1&workers=2';

const centreOf = ({ x, y, width, height }) => [x + width / 2, y + height / 2];

async function dragPowerOff(studio) {
  const { page } = studio;
  const [fromX, fromY] = centreOf(await page.locator('[data-fault="power-off"]').boundingBox());
  const [toX, toY] = centreOf(await page.locator('[data-target="machine:worker-2"]').boundingBox());
  await page.mouse.move(fromX, fromY);
  await page.mouse.down();
  for (const share of [0.1, 0.2, 0.3, 1]) {
    await page.mouse.move(fromX + (toX - fromX) * share, fromY + (toY - fromY) * share);
    await studio.frame(share === 1 ? 2_000 : 200);
  }
  await studio.picture('faults');
  await page.mouse.up();
}

async function outage(studio) {
  const { page } = studio;
  const watch = async (frames, seconds, delay) => {
    for (let frame = 0; frame < frames; frame++) {
      await studio.pass(seconds);
      await studio.frame(delay);
    }
  };
  await studio.open('example=opening');
  await studio.pass(25);
  await studio.picture('explore');
  await watch(5, 0.5, 400);
  await dragPowerOff(studio);
  await watch(5, 3, 600);
  await watch(6, 7, 800);
  await watch(4, 72, 600);
  await watch(4, 4, 900);
  await studio.frame(3_000);
  studio.saveAnimation('demo.gif');
  await studio.press('Close the browser');
  await studio.press('Why?');
  await studio.picture('why');
  await studio.press('Close the inspector');
  await page.getByRole('button', { name: /^Action at .*power-off/ }).click();
  await page.getByRole('group', { name: 'power-off worker-2' }).getByRole('button', { name: 'Without it?' }).click();
  await page.locator('main[aria-busy=false]').waitFor();
  await studio.picture('branches');
}

async function causes(studio) {
  await studio.page.setViewportSize({ width: 1280, height: 900 });
  await studio.open('example=opening');
  await studio.press('Close the browser');
  await studio.type(
    'for n in cp-1 cp-2 cp-3 worker-1 worker-2 worker-3; do echo nameserver 127.0.0.53 | ssh $n sudo tee /etc/resolv.conf; done',
  );
  await studio.type('kubectl create configmap banner --from-literal=text=Welcome');
  await studio.type('kubectl -n kube-system delete pod -l k8s-app=kube-dns');
  await studio.pass(45);
  await studio.press('Why?');
  await studio.page.getByText('Proven by replay').evaluate((verdict) => verdict.scrollIntoView({ block: 'center' }));
  await studio.picture('cause-search');
}

const NOTES = `apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: notes
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: v1
kind: Pod
metadata:
  name: notes
spec:
  nodeName: worker-1
  containers:
    - name: web
      image: nginx
      volumeMounts: [{ name: data, mountPath: /data }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: notes } }]`;

async function line(studio) {
  await studio.goto('controlPlanes=1&workers=2&placement=in-thread');
  await studio.page.getByText('All is well').first().waitFor();
  await studio.type(`printf '${NOTES.replaceAll('\n', '\\n')}\\n' > notes.yaml; clear`);
  await studio.type('kubectl apply -f notes.yaml');
  await studio.pass(40);
  await studio.press('Why?');
  await studio.press('Open in the editor');
  await studio.page.locator('.monaco-editor .selected-text').waitFor();
  await studio.page.getByRole('region', { name: 'tested change' }).scrollIntoViewIfNeeded();
  await studio.picture('tested-change');
}

async function rush(studio) {
  await studio.open('example=autoscaling');
  await studio.pass(25);
  await studio.type('visit http://203.0.113.100/ every 75ms');
  await studio.pass(50);
  await studio.picture('charts');
}

async function quorum(studio) {
  await studio.open('example=quorum');
  await studio.press('Try: Power off the leader');
  await studio.page.getByRole('button', { name: /^Heal: / }).waitFor();
  await studio.pass(5);
  await studio.choose('Messages', 'More panels');
  await studio.press('diagram', 'radio');
  const choices = studio.page.locator('[data-records] select');
  await choices.selectOption(
    await choices
      .locator('option', { hasText: /term 3/ })
      .first()
      .getAttribute('value'),
  );
  await studio.picture('election');
  await studio.press('Shrink');
  await studio.type('fault power-off cp-3');
  await studio.pass(20);
  await studio.press('Present', 'tab');
  await studio.picture('present');
}

async function tools(studio) {
  const { page } = studio;
  const dialog = async (name, open) => {
    await open();
    await page.getByRole('dialog').waitFor();
    await studio.picture(name);
    await page.keyboard.press('Escape');
  };
  await studio.open(`example=self-healing&${SMALL}`);
  await studio.choose('Hide these steps', /^All steps/);
  await studio.press('Close the browser');
  await studio.type('kubectl create deployment search --image=quay.io/keycloak/keycloak');
  await studio.pass(40);
  await page.locator('[data-pods][data-key*="/search-"]').click();
  await studio.picture('images');
  await studio.press('Close the inspector');
  await dialog('share', () => studio.press('Share'));
  await dialog('connect', async () => {
    await studio.choose('Connect kubectl');
    // The real path names a temporary folder.
    await page
      .getByLabel('In a shell')
      .first()
      .evaluate((input) => (input.value = 'export KUBECONFIG=…'));
  });
  await dialog('threads', () => studio.choose('Threads'));
  await studio.press('Work', 'tab');
  await studio.type('clear; kubectl delete deployment search; kubectl describe service shop');
  await studio.press('Editor');
  await page.locator('.monaco-editor .view-line').first().waitFor();
  await studio.picture('terminal');
  await studio.press('Close the editor');
  await studio.press('Explore', 'tab');
  await studio.type('kubectl apply -f webhook.yaml');
  await studio.pass(25);
  await studio.type(
    'kubectl -n guard scale deployment guard --replicas=0; sleep 5; kubectl create deployment web --image=nginx',
  );
  await studio.pass(5);
  await studio.press('Why?');
  await studio.picture('admission');
  await studio.press('Course');
  await studio.press('For teachers', 'tab');
  await studio.press('Write a lesson from this run');
  await page.locator('dialog .view-line').first().waitFor();
  await studio.picture('lesson-editor');
}

async function lesson(studio) {
  await studio.open('lesson=services');
  await studio.press('Close the browser');
  await studio.type('kubectl get pods --show-labels');
  await studio.picture('work');
  await studio.press('Course');
  await studio.press('For teachers', 'tab');
  await studio.press('Make an assignment');
  await studio.page.getByLabel('Title').fill('Week 1');
  for (const title of ['Your first Pod', 'Look inside']) await studio.page.getByLabel(title).check();
  await studio.picture('assignment');
}

async function phone(studio) {
  await studio.page.setViewportSize({ width: 390, height: 720 });
  await studio.open('example=opening');
  await studio.pass(25);
  await studio.picture('phone');
}

async function operator(studio) {
  const { page } = studio;
  await studio.open('lesson=operator');
  await studio.press('Continue without a guess');
  await studio.press('Show me');
  await page.locator('[data-stage=reveal]').waitFor();
  await studio.picture('custom-resource');
  await studio.press('Next');
  await page.locator('.monaco-editor .view-line').first().waitFor();
  await studio.choose('Enlarge', 'More panels');
  await studio.picture('javascript');
}

async function canary(studio) {
  await studio.open(`example=canary&${SMALL}`);
  await studio.pass(30);
  await studio.picture('canary');
}

async function calls(studio) {
  await studio.open('example=checkout');
  await studio.pass(10);
  await studio.type('fault latency 3s deploy/shop -> svc/payments');
  await studio.pass(20);
  await studio.picture('calls');
}

async function browser(studio) {
  await studio.open('example=rolling-update&controlPlanes=1');
  await studio.page.getByRole('tab', { name: 'Present' }).click();
  await studio.press('Try: Roll out 2.0');
  await studio.pass(13);
  await studio.picture('browser');
}

async function poll(studio) {
  await studio.open('example=opening');
  await studio.pass(25);
  await studio.press('Ask a question');
  await studio.page.getByRole('textbox', { name: 'Question' }).fill('Will the visitors notice?');
  await studio.press('Ask');
  await studio.press('Run');
  await studio.picture('class');
}

const DRAFT = 'kubectl create deployment shop --image=nginx:1.27 --dry-run=client -o yaml > shop.yaml';
/** What each student types. */
const LAB_WORK = [
  [DRAFT],
  ['kubectl create deployment shop', 'kubectl get pod shop', 'kubectl get deployment shop'],
  ['kubectl get deployment web'],
];

async function lab(studio) {
  const { page } = studio;
  await page.setViewportSize({ width: 1280, height: 480 });
  await studio.open('lesson=first-deployment');
  await studio.pass(1);
  await studio.press(/^Invite/);
  const [address, code] = await page.locator('dialog dd').allTextContents();
  await page.keyboard.press('Escape');
  await studio.press('Start a lab');
  await studio.press('Start');
  const students = [];
  for (const lines of LAB_WORK) {
    const student = new Studio(await page.context().browser().newPage({ serviceWorkers: 'block' }));
    students.push(student);
    await student.page.addInitScript(() => localStorage.setItem('kubarium.threads', 'one'));
    await student.page.goto(address);
    await student.page.getByRole('textbox').fill(code);
    await student.press('Join');
    await student.press('Join the lab');
    await student.page.getByLabel('Your name or seat').fill(`Seat ${students.length}`);
    await student.press('Start the lab');
    await student.press('Hint');
    for (const line of lines) await student.type(line);
    if (lines.includes(DRAFT)) await student.press('Next');
    await student.pass(1);
  }
  await page.getByText('2 students got an error').waitFor();
  await studio.picture('lab');
  for (const student of students) await student.page.close();
}

async function drill(studio) {
  await studio.page.setViewportSize({ width: 1280, height: 660 });
  await studio.open('example=opening');
  await studio.press('Examples');
  await studio.press('Drill an application');
  await studio.press('Drill the sample');
  await studio.page.getByRole('button', { name: 'Copy as report' }).waitFor({ timeout: 600_000 });
  await studio.page.mouse.move(0, 0);
  await studio.picture('drill');
}

async function snapshot(studio) {
  await studio.open('example=production');
  await studio.type('fault zone-outage eu-west-1b');
  await studio.pass(440);
  await studio.page.getByText('Down, then recovered').waitFor();
  await studio.page.mouse.move(0, 0);
  await studio.picture('snapshot');
}

async function inside(studio) {
  await studio.open('example=opening');
  await studio.press('Close the browser');
  await studio.press('Inside', 'tab');
  await studio.press('Scheduler', 'tab');
  await studio.pass(40);
  await studio.type('kubectl create deployment web --image=nginx --replicas=3');
  await studio.pass(30);
  await studio.picture('inside-scheduler');
  const containers = [
    { name: 'web', image: 'nginx:1.27', resources: { limits: { cpu: '500m', memory: '128Mi' } } },
    { name: 'helper', image: 'busybox:1.36', command: ['sleep', '1d'], resources: { limits: { memory: '32Mi' } } },
  ];
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'duo' }, spec: { containers } };
  await studio.type(`clear; echo '${JSON.stringify(pod)}' | kubectl apply -f -; clear`);
  await studio.pass(30);
  await studio.press('Runtime', 'tab');
  await studio.page.getByRole('button', { name: /^containerd-shim PID/ }).click();
  await studio.press('Run in terminal');
  await studio.pass(1);
  await studio.picture('inside-runtime');
}

async function helm(studio) {
  const { page } = studio;
  await studio.open(`example=self-healing&${SMALL}`);
  await studio.choose('Hide these steps', /^All steps/);
  await studio.press('Close the browser');
  await studio.press('Work', 'tab');
  await studio.type(
    'visit stop all; kubectl delete deployment,service shop; helm create blog; helm install blog ./blog',
  );
  await studio.pass(30);
  await studio.press('Editor');
  // A wide editor has its preview at the side.
  for (let step = 0; step < 23; step++) await page.getByRole('separator', { name: 'Editor' }).press('ArrowLeft');
  await studio.type("sed -i 's/replicaCount: 1/replicaCount: 3/' blog/values.yaml; clear");
  await studio.type('helm upgrade blog ./blog --wait --hide-notes');
  await page.getByLabel('file', { exact: true }).selectOption('blog/templates/deployment.yaml');
  await page.getByRole('region', { name: 'chart preview' }).getByText('apiVersion').waitFor();
  await studio.picture('helm');
}

async function builder(studio) {
  const { page } = studio;
  const slot = (part) => page.locator(`[data-target="component:cp-1/${part}"]`);
  await studio.open('build=');
  for (const part of ['etcd', 'kube-apiserver', 'kube-controller-manager']) {
    await page.locator(`[data-part="${part}"]`).dragTo(slot(part));
    await page.locator(`[data-part="${part}"][data-state="installed"]`).waitFor();
  }
  await studio.pass(30);
  await studio.type('kubectl apply -f shop.yaml');
  await studio.pass(20);
  await page.locator('[data-part="kube-scheduler"]').hover();
  await page.mouse.down();
  await slot('kube-scheduler').hover();
  await studio.picture('builder');
}

async function upgrade(studio) {
  await studio.open('example=opening&version=1.35');
  await studio.press('Close the browser');
  for (const command of [
    'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list',
    'apt-get update',
    'apt-get install -y --allow-change-held-packages kubeadm kubelet',
  ])
    await studio.type(`for n in cp-1 cp-2; do ssh $n sudo ${command}; done`);
  await studio.type('ssh cp-1 sudo kubeadm upgrade apply v1.36.3 --yes');
  await studio.type('ssh cp-1 sudo systemctl restart kubelet');
  await studio.pass(20);
  await studio.page.keyboard.insertText('ssh cp-2 sudo kubeadm upgrade node');
  await studio.page.keyboard.press('Enter');
  const status = studio.page.getByText('upgrading the controller manager on cp-2').first();
  for (let step = 0; step < 200 && !(await status.isVisible()); step++) await studio.pass(0.3);
  await status.waitFor();
  await studio.picture('upgrade');
}

async function experiment(studio) {
  const { page } = studio;
  await studio.goto('experiment=rollout');
  await page.locator('main[aria-busy=false]').waitFor();
  await studio.press('B');
  await studio.press('Roll out 2.0');
  await page.getByRole('button', { name: 'Pause', exact: true }).waitFor();
  await studio.press('Skip the wait');
  await page.locator('[data-winner]').waitFor();
  await studio.picture('experiment');
}

export const SCENES = {
  ...Object.fromEntries(
    Object.entries({
      outage,
      causes,
      line,
      rush,
      quorum,
      tools,
      lesson,
      phone,
      operator,
      canary,
      calls,
      drill,
      snapshot,
      inside,
      helm,
      experiment,
    }).map(([name, play]) => [name, { play }]),
  ),
  browser: { play: browser },
  exam: { play: exam },
  'exam-review': { play: examReview },
  builder: { play: builder },
  upgrade: { play: upgrade },
  lab: { play: lab, flags: '--class --class-address 127.0.0.1 --class-port 0' },
  poll: { play: poll, flags: '--class --class-address 127.0.0.1 --class-port 0' },
};
