export * from '../store/stored.ts';
