// What a node's card says beside and below its name, the most important first.
import { counted } from '../../observe/selectors/words.ts';
import { partText, type MachineView } from './map-view.ts';
import { partName } from './marks.ts';
import { capacityTexts } from './node-status.ts';
import type { Wordings } from './text-fit.ts';

export interface Note extends Wordings {
  readonly isBad?: boolean;
}

const bad = (...texts: string[]): Note => ({ texts, isBad: true });
const plain = (...texts: string[]): Note => ({ texts });

/** What is wrong with the machine itself. */
export function troubleNote({ trouble, state, isStopped }: MachineView): Note | undefined {
  if (trouble === undefined) return undefined;
  if (state === 'on' || isStopped) return bad(trouble);
  return state === 'off' ? bad(trouble, 'Powered off', 'Off') : bad(trouble, 'Paused');
}

function statusNote({ trouble, node, state, isBare }: MachineView, isBelief: boolean): Note | undefined {
  if (trouble !== undefined)
    return node?.isReady ? bad('The API still says Ready', 'API says Ready') : node && bad(node.status);
  if (node !== undefined && (isBelief || !isBare))
    return { texts: [isBelief ? `Node ${node.status}` : node.status, node.status], isBad: node.isFailing };
  if (isBelief) return plain('no Node');
  return state === 'waiting' ? plain('Not started') : plain('Not in the cluster', 'Not joined');
}

/** `told`: the programs whose chips already say that they have stopped. */
export function notesOf(view: MachineView, isBelief: boolean, showsCapacity: boolean, told: readonly string[]): Note[] {
  const { machine, trouble, node, disks, outdated, isBare, isSilent, parts } = view;
  const stopped = ['kubelet', 'containerd', 'kube-proxy'].flatMap((program) => {
    const part = parts[program];
    const hasStopped = view.state === 'on' && (part?.state === 'exited' || part?.state === 'paused');
    return hasStopped && !told.includes(program) ? bad(`${partName(program)} ${partText(part)}`) : [];
  });
  const capacity = node && !isBare && trouble === undefined ? capacityTexts(node, showsCapacity) : [];
  return [
    outdated !== undefined && bad(outdated, 'Outdated'),
    statusNote(view, isBelief),
    ...stopped,
    isSilent && bad('No heartbeat'),
    isBare && node && plain('Its Node is still in the API', 'Node still in the API'),
    node && node.name !== machine.name && plain(`Node ${node.name}`),
    ...(node?.taints ?? []).map((taint, i) =>
      plain(`taint ${taint}`, `taint ${taint.split(/[=:]/)[0]}`, ...(i === 0 ? ['tainted'] : [])),
    ),
    view.isLight === true && plain('light node', 'light'),
    capacity.length > 0 && plain(...capacity),
    disks.length > 0 && plain(counted(disks.length, 'disk')),
  ].filter((note) => typeof note === 'object');
}
