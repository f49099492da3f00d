export { console as api } from '../console.ts';
