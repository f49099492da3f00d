import type { Command } from '../../unix/task.ts';
import { upload } from './docker/registry.ts';

/** Gives the registry a stand-in for each named image. */
export const standIn: Command = async (task) => {
  const images = task.argv.slice(1);
  if (images.length === 0 || images.some((image) => image.startsWith('-'))) {
    await task.printError('Usage: stand-in IMAGE ...\n');
    return 2;
  }
  for (const image of images) {
    if ((await upload(task, { image, standIn: true }, undefined, image)) === undefined) return 1;
    await task.print(`The registry serves a stand-in for ${image}. It does not run the real program.\n`);
  }
  await task.print('A waiting Pod picks it up on its next image pull, within five minutes.\n');
  return 0;
};
