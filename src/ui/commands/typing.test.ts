import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { FAULTS } from '../selectors/fault-kinds.ts';
import { Typing, WORD_GAP, type Meaning } from './typing.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function meaningOnMap(key: string): Meaning {
  if (FAULTS.some((fault) => fault.key === key.toLowerCase())) return 'fault';
  return 'bghmu'.includes(key) ? 'other' : 'none';
}

/** Presses keys `gap` milliseconds apart. `acted` has the keys whose effect stayed. The keys in `held` wait. */
function press(keys: readonly string[], gap: number, meaningOf = meaningOnMap, held = 'hu') {
  let sent = '';
  const acted: string[] = [];
  const typing = new Typing((text) => (sent += text));
  for (const key of keys) {
    if (!typing.takes(key, meaningOf(key), Date.now())) {
      if (held.includes(key)) typing.hold(() => acted.push(key));
      else acted.push(key);
      if (!held.includes(key) && /^[a-z]$/i.test(key)) typing.undoWith(() => acted.pop());
    }
    vi.advanceTimersByTime(gap);
  }
  vi.runAllTimers();
  return { sent, acted };
}

const line = (text: string): string[] => [...text, 'Enter'];

describe('a command that is typed outside the terminal', () => {
  const COMMANDS = [
    'help',
    'kubectl get pods',
    'k get po',
    'ls',
    'mv a 1',
    'uname',
    'git log -1',
    'jq .',
    'KUBECONFIG=x k9s',
  ];

  test.each(COMMANDS)('%s lands there whole and does nothing else', (text) => {
    for (const gap of [0, WORD_GAP - 1]) expect(press(line(text), gap)).toEqual({ sent: `${text}\r`, acted: [] });
  });

  test('no other word acts', () => {
    const letters = [...'abcdefghijklmnopqrstuvwxyz'];
    for (const a of letters)
      for (const b of letters.filter((letter) => letter !== a)) {
        expect(press(line(`${a}${b}`), 200).acted, a + b).toEqual([]);
        if (meaningOnMap(a) === 'fault') expect(press(line(`${a}${b}`), WORD_GAP * 5).acted, a + b).toEqual([]);
      }
  });

  test.each(COMMANDS)('%s injects no fault at any pace', (text) => {
    const { sent, acted } = press(line(text), WORD_GAP * 5);
    expect(sent).toBe(`${text}\r`);
    expect(acted.filter((key) => key !== 'h' && key !== 'u')).toEqual([]);
  });

  test.each(['kubectl get pods', 'curl x', 'etcdctl get', 'ssh cp-1', 'cfssl', 'help'])(
    '%s leaves a list alone',
    (text) => {
      expect(press(line(text), 200, () => 'list', 'cesu')).toEqual({ sent: `${text}\r`, acted: [] });
    },
  );
});

describe('shortcuts', () => {
  test.each([
    [['x', 'Enter', 'o', 'Tab', 'Enter']],
    [['x', '+', 'Enter']],
    [['x', 'Escape', 'o', 'Enter']],
    [[' ', ' ', '1', '2', 'h']],
    [['b', 'b', ']', 'm', 'm']],
  ])('%j still work', (keys) => {
    expect(press(keys, 50)).toEqual({ sent: '', acted: keys });
  });

  test('follow each other after a pause', () => {
    const keys = ['h', 'o', 'Enter', 'm', 'k', 'Enter', 'g', 'o', 'Enter'];
    expect(press(keys, WORD_GAP)).toEqual({ sent: '', acted: keys });
  });

  test('of a list follow each other at once', () => {
    const keys = [...'jjk jGc'];
    expect(press(keys, 50, () => 'list', 'c')).toEqual({ sent: '', acted: keys });
  });

  test('are taken back by Backspace', () => {
    expect(press(['p', 'Backspace', 'h', 'Backspace'], 50)).toEqual({ sent: '', acted: [] });
  });
});
