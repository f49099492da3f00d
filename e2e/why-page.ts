// The parts of Why?, and a manifest with a mistake for it to find.
import { expect, type Page } from '@playwright/test';
import { choose, run, type ClusterPage } from './cluster-page.ts';
import { passTime } from './session.ts';

export function whyOf(page: Page) {
  const inspector = page.getByRole('complementary', { name: 'inspector' });
  return {
    inspector,
    story: page.getByRole('region', { name: 'story' }),
    answer: inspector.getByRole('region', { name: 'answer' }),
    causes: inspector.getByRole('list', { name: 'recorded causes' }),
    questions: inspector.getByRole('list', { name: 'questions' }),
    diagram: page.getByRole('application', { name: 'space-time diagram' }),
    async ask(question: string): Promise<void> {
      await choose(page, 'Questions');
      await inspector.getByRole('list', { name: 'questions' }).getByRole('button', { name: question }).click();
    },
    /** While the run is paused, Pods keep their places. */
    async selectPod(name: string): Promise<void> {
      await page.locator(`[data-target^="pod:"][data-key="/registry/pods/default/${name}"]`).click();
      await expect(inspector.getByRole('heading', { level: 2 })).toHaveText(name);
    },
  };
}

/** The nodeName in line 10 bypasses the scheduler, so the claim never binds. */
const STUCK_POD = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: notes}
spec:
  nodeName: worker-1
  containers:
    - name: web
      image: nginx
      volumeMounts: [{name: data, mountPath: /data}]
  volumes:
    - {name: data, persistentVolumeClaim: {claimName: notes}}`;

export async function applyStuckPod(cluster: ClusterPage): Promise<void> {
  await run(cluster, `cat > notes.yaml <<'END'\n${STUCK_POD}\nEND`);
  await run(cluster, 'kubectl apply -f notes.yaml');
  await passTime(cluster.page, 40);
}
