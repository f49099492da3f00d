import type { Plugin } from 'vite';

export function collectLicenses(): Plugin;
export function addLicenses(fileName: string): Plugin;
