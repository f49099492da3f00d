import type { Plugin } from 'vite';

export function nodeGuest(): Plugin;
