// Releases the blocks of deleted Nodes. Models kube-controllers/pkg/controllers/node of Calico.
import { isNotFound } from '../../../api/status.ts';
import type { Client } from '../../../client/client.ts';
import { createInformer } from '../../../client/create-informer.ts';
import { BlockAffinities } from '../../../client/pod-network/calico-ipam.ts';
import { errorText } from '../../../client/request-failure.ts';
import { Nodes } from '../../../client/resources.ts';
import { createWorkQueue } from '../../../client/work-queue.ts';
import { SECOND, type Env } from '../../../sim/env.ts';
import { serveUntilStopped } from '../../common/server.ts';
import { fatal, isRequestError, log, program } from './program.ts';

export const CONTROLLERS_HEALTH_PORT = 9440;

export const kubeControllers = program('kube-controllers', async (task, env, client) => {
  log(env, 'INFO', 'main.go', 'Ensuring Calico datastore is initialized');
  await client.list(BlockAffinities).catch(fatal('Failed to initialize Calico datastore'));
  const nodes = createInformer(env, client, Nodes);
  const releaseBlocks = async (): Promise<void> => {
    for (const { metadata, spec } of (await client.list(BlockAffinities)).items) {
      const node = String(spec?.['node']);
      if (nodes.get(node) !== undefined) continue;
      // The cache may not have a Node that has just joined.
      const isGone = await client.get(Nodes, node).then(
        () => false,
        (error: unknown) => {
          if (!isNotFound(error)) throw error;
          return true;
        },
      );
      if (!isGone) continue;
      await client.delete(BlockAffinities, metadata.name);
      log(env, 'INFO', 'ipam.go', `Released all affinities for node calicoNode="${node}"`);
    }
  };
  // The queue retries after an error.
  const work = (): Promise<void> =>
    releaseBlocks().catch((error: unknown) => {
      if (isRequestError(error)) log(env, 'WARNING', 'ipam.go', `error syncing IPAM data error=${errorText(error)}`);
      throw error;
    });
  const queue = createWorkQueue(env, { name: 'ipam', workers: 1, work });
  nodes.whenSynced(() => queue.add('blocks'));
  nodes.onChange((node) => {
    if (node === undefined) queue.add('blocks');
  });
  nodes.start();
  let problem: string | undefined;
  env.spawn(async () => {
    for (;;) {
      await env.sleep((problem === undefined ? 10 : 2) * SECOND);
      problem = await datastoreProblem(env, client);
    }
  });
  return serveUntilStopped(task, CONTROLLERS_HEALTH_PORT, ({ respond }) =>
    respond(problem === undefined ? 200 : 503, problem),
  );
});

/** Models runHealthChecks, whose result fails both the readiness and the liveness probe. */
async function datastoreProblem(env: Env, client: Client): Promise<string | undefined> {
  try {
    await client.list(BlockAffinities);
    return undefined;
  } catch (error) {
    if (!isRequestError(error)) throw error;
    log(env, 'ERROR', 'main.go', `Failed to verify datastore error=${errorText(error)}`);
    return `Error verifying datastore: ${errorText(error)}`;
  }
}
