import { disturb, directionsOf, LINKS_USAGE, linkTargets, parseLinks, showLinks, type Links } from './link.ts';
import { usage, type Fault } from './fault.ts';

export const partitionFault: Fault<Links> = {
  name: 'partition',
  label: 'Cut network',
  usage: `partition ${LINKS_USAGE}`,
  summary: 'cuts the links between machines: connections stall, then time out',
  onMap: {
    group: 'common',
    key: 'x',
    icon: 'partition',
    on: ['machine', 'link'],
    command: (where) => `partition ${where}`,
  },
  parse(words, scene) {
    if (words.length === 0) throw usage(partitionFault);
    return parseLinks(words, scene);
  },
  targets: linkTargets,
  describe: (links) => `traffic is blocked ${showLinks(links)}`,
  follows: () => ['All machines keep running. Connections stall and then time out.'],
  outage: (links, scene) => ({ stopped: [], cuts: directionsOf(links, scene) }),
  inject: (world, links) =>
    disturb(world, links, { cut: true }, (still) => (still ? 'some links are still cut' : 'traffic is flowing again')),
};
