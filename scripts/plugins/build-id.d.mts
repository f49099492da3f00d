import type { Plugin } from 'vite';

export function buildId(): Plugin;
export function buildIdOf(folder: string): string;
