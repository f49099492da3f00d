// `kubarium:client`: a small Kubernetes client that acts as the pod's service account.
import { lead } from '../../kube/lead.ts';
import {
  apply,
  bind,
  create,
  get,
  KubernetesError,
  list,
  patch,
  remove,
  setStatus,
  update,
} from '../../kube/requests.ts';
import { watch } from '../../kube/watch.ts';

export const api = {
  KubernetesError,
  apply,
  bind,
  create,
  delete: remove,
  get,
  lead,
  list,
  patch,
  setStatus,
  update,
  watch,
};
