import { hasRestartAllRule } from '../../../../api/node-features.ts';
import type { SchedulerPlugin } from '../../framework.ts';

/** Keeps a Pod off nodes whose kubelet is too old for it. Models pkg/scheduler/framework/plugins/nodedeclaredfeatures. */
export const nodeDeclaredFeatures: SchedulerPlugin = {
  name: 'NodeDeclaredFeatures',
  wakesOn: ['Node/Add', 'Node/UpdateDeclaredFeature'],
  preFilter: ({ spec }) => (hasRestartAllRule(spec) ? undefined : 'skip'),
  filter({ spec }, { node }) {
    if (!hasRestartAllRule(spec) || node.status?.declaredFeatures?.includes('RestartAllContainersOnContainerExits'))
      return undefined;
    return { reasons: ["node(s) didn't match Pod's required features"], unresolvable: true };
  },
};
