import { connectionIn } from '../../client/kube-config.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import { SECOND, type Program } from '../../sim/env.ts';
import { createServerClient } from '../../client/server-client.ts';
import { forwardInputs } from './gateway.ts';

const TIMEOUT = 32 * SECOND;

/**
 * The page's dashboard on the laptop. The page sends each request as an input of the run. It reaches the API server with the laptop's
 * kubeconfig, and the answer is printed. Arguments: `--kubeconfig=/home/user/.kube/config`.
 */
export const dashboard: Program = (env) => {
  const path = parseFlags(argvOf(env.args)).get('kubeconfig');
  forwardInputs(
    env,
    () => {
      const { server, tls } = connectionIn(env.disk, path);
      return createServerClient(env, server || 'localhost:8080', { ...tls, protocol: 'api' });
    },
    TIMEOUT,
  );
};
