import type { ApiError } from '../client.ts';

export function isGone(error: ApiError): boolean {
  return error.reason === 'NotFound';
}

export function isTaken(error: ApiError): boolean {
  return error.reason === 'AlreadyExists';
}

/** The namespace is being deleted and rejects new objects. A retry would not help. */
export function isNamespaceTerminating(error: Pick<ApiError, 'status'>): boolean {
  return error.status.details?.causes?.some((cause) => cause.reason === 'NamespaceTerminating') ?? false;
}
