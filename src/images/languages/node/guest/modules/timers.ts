import { clearImmediate, clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } from '../timers.ts';

export const api = { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate };
