// `--allow-privileged`. Models pkg/capabilities, which upstream's validation of containers asks.
import type { Kind } from '../../../api/kind.ts';
import { podSpecOf } from '../../../api/pod-templates.ts';
import type { ApiError } from '../../../api/status.ts';
import { asInvalid } from '../../../api/strategy/index.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import { forbiddenField } from '../../../api/validation/field.ts';
import type { Server } from '../server.ts';

const LISTS = ['containers', 'initContainers', 'ephemeralContainers'] as const;

export function validatePrivileged({ options }: Server, kind: Kind, object: KubeObject): ApiError | undefined {
  if (options.allowPrivileged) return undefined;
  const { spec, path } = podSpecOf(kind, object) ?? {};
  const errors = LISTS.flatMap((list) =>
    (spec?.[list] ?? []).flatMap(({ securityContext }, index) =>
      securityContext?.privileged === true
        ? [forbiddenField(`${path}.${list}[${index}].securityContext.privileged`, 'disallowed by cluster policy')]
        : [],
    ),
  );
  return asInvalid(kind, object, errors);
}
