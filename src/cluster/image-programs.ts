import type { ProgramTable } from '../sim/env.ts';
import { runContainer } from '../node/runtime/container/container.ts';
import { isAlpine, onAlpine } from '../images/linux/alpine.ts';
import { contentOf, PROGRAMS, withContent } from '../images/contents.ts';

/** Programs of a node's worker besides kubelet, containerd and kube-proxy. */
export const imagePrograms: ProgramTable = Object.fromEntries(
  PROGRAMS.map((name) => [
    name,
    (env) =>
      withContent(env, String(env.args['program']), (content) =>
        runContainer(
          env,
          isAlpine(env.args) ? onAlpine(content) : content,
          async (program) => (await contentOf(env, program))?.commands,
        ),
      ),
  ]),
);
