import { Buffer } from '../buffer.ts';
import { atob, btoa } from '../text.ts';

export const api = { Buffer, atob, btoa };
