// Kinds that a new cluster does not use. The API server loads their rules at their first use, so that it starts faster.
export * from './cron-job/definition.ts';
export * from './csi-driver/definition.ts';
export * from './csi-storage-capacity/definition.ts';
export * from './ingress-class/definition.ts';
export * from './ingress/definition.ts';
export * from './job/definition.ts';
export * from './limit-range/definition.ts';
export * from './network-policy/definition.ts';
export * from './persistent-volume/definition.ts';
export * from './pod-template/definition.ts';
export * from './replication-controller/definition.ts';
export * from './resource-quota/definition.ts';
export * from './runtime-class/definition.ts';
export * from './stateful-set/definition.ts';
export * from './storage-class/definition.ts';
export * from './volume-attachment/definition.ts';
export * from './volume-attributes-class/definition.ts';
