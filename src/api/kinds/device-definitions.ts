// The kinds of devices. Their selectors need CEL, so they load apart from all others.
export * from './device-class/definition.ts';
export * from './resource-claim-template/definition.ts';
export * from './resource-claim/definition.ts';
export * from './resource-slice/definition.ts';
