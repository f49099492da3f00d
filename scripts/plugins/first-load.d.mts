import type { Rolldown } from 'vite';

export function firstLoadGroup(others: Readonly<Record<string, string>>): Rolldown.CodeSplittingGroup;
