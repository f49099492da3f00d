import type { Rules } from '../server.ts';

export const DEFAULT_RULES: Rules = { unconditionalUpdate: true, returnsDeleted: false, garbageCollected: true };
