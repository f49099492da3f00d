import type { Plugin } from 'vite';

export function workerEntries(): Plugin;
export function portablePreload(): Plugin;
