export { process as api } from '../process.ts';
