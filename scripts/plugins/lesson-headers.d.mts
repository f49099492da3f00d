import type { Plugin } from 'vite';

export function lessonHeaders(): Plugin;
