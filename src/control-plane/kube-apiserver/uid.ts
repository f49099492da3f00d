import type { Env, Random } from '../../sim/env.ts';

/** A UUID from the process's stream, for values that no user refers to. */
export function newUid(env: Env): string {
  return uidFrom(env.random);
}

/** A random (version 4) UUID. */
export function uidFrom(random: Random): string {
  const hex = random.hex(32);
  const variant = '89ab'.charAt(random.below(4));
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20, 32)}`;
}
