import { base64ToText, textToBase64 } from '../../lib/base64.ts';
import type { Command } from '../task.ts';
import { readOperands } from './files.ts';
import { parseOptions } from './options.ts';

const LINE_LENGTH = 76;
const PIECE = 8_192;

/** `base64 [-d] [-i] [-w COLUMNS] [FILE]` */
export const base64: Command = async (task) => {
  const { flags, values, operands } = parseOptions(task.argv.slice(1), 'di', 'w');
  const columns = Number(values.get('w') ?? LINE_LENGTH);
  let invalid = false;
  const code = await readOperands(task, operands, async (text) => {
    if (!flags.has('d')) {
      const encoded = textToBase64(text);
      if (!(columns >= 1)) return task.print(encoded);
      // Many lines go into one write.
      for (let at = 0; at < encoded.length;) {
        let lines = '';
        for (; at < encoded.length && lines.length < PIECE; at += columns)
          lines += `${encoded.slice(at, at + columns)}\n`;
        await task.print(lines);
      }
      return;
    }
    const plain = flags.has('i') ? text.replace(/[^A-Za-z0-9+/=]/g, '') : text.replace(/[\r\n]/g, '');
    const letters = `${plain}=`.search(/[^A-Za-z0-9+/]/);
    const whole = letters - (letters % 4);
    const good = plain.slice(
      0,
      /^(?:[^=]{2}==|[^=]{3}=)$/.test(plain.slice(whole, whole + 4)) && plain[letters] === '=' ? whole + 4 : whole,
    );
    await task.print(base64ToText(good));
    if (good === plain) return;
    invalid = true;
    await task.printError('base64: invalid input\n');
  });
  return invalid ? 1 : code;
};
