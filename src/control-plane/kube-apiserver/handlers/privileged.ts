// `--allow-privileged`. Models pkg/capabilities, which upstream's validation of containers asks.
import type { Kind } from '../../../api/kind.ts';
import { POD } from '../../../api/kinds/index.ts';
import { podTemplateOf } from '../../../api/pod-templates.ts';
import type { ApiError } from '../../../api/status.ts';
import { asInvalid } from '../../../api/strategy/index.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import { forbiddenField } from '../../../api/validation/field.ts';
import { asPod } from '../resources/pod.ts';
import type { Server } from '../server.ts';

const LISTS = ['containers', 'initContainers', 'ephemeralContainers'] as const;

export function validatePrivileged({ options }: Server, kind: Kind, object: KubeObject): ApiError | undefined {
  if (options.allowPrivileged) return undefined;
  const found = kind === POD ? undefined : podTemplateOf(kind, object);
  const spec = kind === POD ? asPod(object).spec : found?.template.spec;
  const path = found === undefined ? 'spec' : `${found.path}.spec`;
  const errors = LISTS.flatMap((list) =>
    (spec?.[list] ?? []).flatMap(({ securityContext }, index) =>
      securityContext?.privileged === true
        ? [forbiddenField(`${path}.${list}[${index}].securityContext.privileged`, 'disallowed by cluster policy')]
        : [],
    ),
  );
  return asInvalid(kind, object, errors);
}
