import { usage, type Fault } from './fault.ts';
import { disturb, LINKS_USAGE, linkTargets, parseLinks, parsePercent, showLinks, type Links } from './link.ts';

interface Loss extends Links {
  /** Per million. */
  readonly loss: number;
}

export const lossFault: Fault<Loss> = {
  name: 'loss',
  label: 'Lost packets',
  usage: `loss <percent>% ${LINKS_USAGE}`,
  summary: 'drops some packets, so retransmissions slow the traffic down',
  onMap: {
    group: 'network',
    key: 'd',
    icon: 'loss',
    on: ['machine', 'link'],
    command: (where) => `loss 20% ${where}`,
  },
  parse([share, ...words], scene) {
    if (share === undefined || words.length === 0) throw usage(lossFault);
    return { ...parseLinks(words, scene), loss: parsePercent(share, 'the loss') };
  },
  targets: linkTargets,
  describe: (args) => `${args.loss / 10_000}% of the packets are lost ${showLinks(args)}`,
  follows: () => ['Lost packets are retransmitted later.'],
  inject: (world, args) =>
    disturb(world, args, { loss: args.loss }, (still) =>
      still ? 'some packets are still lost' : 'no more packets are lost',
    ),
};
