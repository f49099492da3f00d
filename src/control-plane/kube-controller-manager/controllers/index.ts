import type { ControllerProgram } from '../../../client/controller/controller.ts';
import { bootstrapSignerController } from './bootstrap-signer-controller.ts';
import { certificateSigningRequestApprovingController } from './certificatesigningrequest-approving-controller.ts';
import { certificateSigningRequestCleanerController } from './certificatesigningrequest-cleaner-controller.ts';
import { certificateSigningRequestSigningController } from './certificatesigningrequest-signing-controller.ts';
import { clusterRoleAggregationController } from './clusterrole-aggregation-controller.ts';
import { cronJobController } from './cronjob-controller.ts';
import { daemonSetController } from './daemonset-controller.ts';
import { deploymentController } from './deployment-controller.ts';
import { disruptionController } from './disruption-controller.ts';
import { endpointSliceController } from './endpointslice-controller.ts';
import { endpointSliceMirroringController } from './endpointslice-mirroring-controller.ts';
import { endpointsController } from './endpoints-controller.ts';
import { ephemeralVolumeController } from './ephemeral-volume-controller.ts';
import { garbageCollectorController } from './garbage-collector-controller.ts';
import { horizontalPodAutoscalerController } from './horizontal-pod-autoscaler-controller.ts';
import { jobController } from './job-controller.ts';
import { namespaceController } from './namespace-controller.ts';
import { nodeIpamController } from './node-ipam-controller.ts';
import { nodeLifecycleController } from './node-lifecycle-controller.ts';
import { persistentVolumeAttachDetachController } from './persistentvolume-attach-detach-controller.ts';
import { persistentVolumeBinderController } from './persistentvolume-binder-controller.ts';
import { persistentVolumeClaimProtectionController } from './persistentvolumeclaim-protection-controller.ts';
import { persistentVolumeExpanderController } from './persistentvolume-expander-controller.ts';
import { persistentVolumeProtectionController } from './persistentvolume-protection-controller.ts';
import { podGarbageCollectorController } from './pod-garbage-collector-controller.ts';
import { replicaSetController } from './replicaset-controller.ts';
import { replicationControllerController } from './replicationcontroller-controller.ts';
import { resourceClaimController } from './resourceclaim-controller.ts';
import { resourceQuotaController } from './resourcequota-controller.ts';
import { rootCaCertificatePublisherController } from './root-ca-certificate-publisher-controller.ts';
import { serviceCidrController } from './service-cidr-controller.ts';
import { serviceAccountController } from './serviceaccount-controller.ts';
import { serviceAccountTokenController } from './serviceaccount-token-controller.ts';
import { statefulSetController } from './statefulset-controller.ts';
import { taintEvictionController } from './taint-eviction-controller.ts';
import { tokenCleanerController } from './token-cleaner-controller.ts';
import { ttlAfterFinishedController } from './ttl-after-finished-controller.ts';
import { ttlController } from './ttl-controller.ts';
import { validatingAdmissionPolicyStatusController } from './validatingadmissionpolicy-status-controller.ts';
import { volumeAttributesClassProtectionController } from './volumeattributesclass-protection-controller.ts';

/** All controllers, sorted by name. The garbage collector is the last to start, because it shares the informers of the others. */
export const CONTROLLERS: readonly ControllerProgram[] = [
  bootstrapSignerController,
  certificateSigningRequestApprovingController,
  certificateSigningRequestCleanerController,
  certificateSigningRequestSigningController,
  clusterRoleAggregationController,
  cronJobController,
  daemonSetController,
  deploymentController,
  disruptionController,
  endpointsController,
  endpointSliceController,
  endpointSliceMirroringController,
  ephemeralVolumeController,
  horizontalPodAutoscalerController,
  jobController,
  namespaceController,
  nodeIpamController,
  nodeLifecycleController,
  persistentVolumeAttachDetachController,
  persistentVolumeBinderController,
  persistentVolumeClaimProtectionController,
  persistentVolumeExpanderController,
  persistentVolumeProtectionController,
  podGarbageCollectorController,
  replicaSetController,
  replicationControllerController,
  resourceClaimController,
  resourceQuotaController,
  rootCaCertificatePublisherController,
  serviceCidrController,
  serviceAccountController,
  serviceAccountTokenController,
  statefulSetController,
  taintEvictionController,
  tokenCleanerController,
  ttlAfterFinishedController,
  ttlController,
  validatingAdmissionPolicyStatusController,
  volumeAttributesClassProtectionController,
  garbageCollectorController,
];
