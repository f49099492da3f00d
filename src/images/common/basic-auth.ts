import { decodeBase64 } from '../../lib/base64.ts';
import { isPassword } from '../../unix/passwords.ts';

/** The user whose password a request has, as `htpasswd` stored it: `name:password` on each line. */
export function userOf(passwords: string, headers: Readonly<Record<string, string>>): string | undefined {
  const [, encoded = ''] = /^Basic (.*)$/i.exec(headers['authorization'] ?? '') ?? [];
  const [user = '', ...rest] = new TextDecoder().decode(decodeBase64(encoded)).split(':');
  const line = passwords.split('\n').find((each) => each.startsWith(`${user}:`));
  const isKnown = user !== '' && line !== undefined && isPassword(rest.join(':'), line.slice(user.length + 1).trim());
  return isKnown ? user : undefined;
}
