import { preloaded } from '../images/preloaded.ts';
import { containerRuntime } from '../node/runtime/runtime.ts';
import type { Program, ProgramTable } from '../sim/env.ts';
import { runContainer } from '../node/runtime/container/container.ts';
import { isAlpine, onAlpine } from '../images/linux/alpine.ts';
import { contentOf, PROGRAMS, withContent } from '../images/contents.ts';
import { importOnce } from '../lib/import-once.ts';

const catalogue = () => import('../images/catalogue.ts');

/** The container runtime with the images of `images/`. */
export const containerd: Program = containerRuntime({
  preloaded,
  familyOf: async (env, host, path) => (await env.load(() => importOnce(catalogue))).familyOf(host, path),
  contentOf,
});

/** Programs of a node's worker besides kubelet, containerd and kube-proxy. */
export const imagePrograms: ProgramTable = Object.fromEntries(
  PROGRAMS.map((name) => [
    name,
    (env) =>
      withContent(env, String(env.args['program']), (content) =>
        runContainer(
          env,
          isAlpine(env.args) ? onAlpine(content, String(env.args['program'])) : content,
          async (program) => (await contentOf(env, program))?.commands,
        ),
      ),
  ]),
);
