import { api as fs } from '../fs.ts';

export const api = fs.promises;
