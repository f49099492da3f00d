import type { Command } from '../commands/registry.ts';

/** The commands that let Kubarium choose the fault. They end the fault menu. */
export const SURPRISES: readonly Command[] = [];
