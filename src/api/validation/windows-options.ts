// Models validateWindowsSecurityContextOptions of pkg/apis/core/validation.
import { dns1123Subdomain } from '../names.ts';
import type { WindowsSecurityContextOptions } from '../types.gen.ts';
import { complaints, invalid, type FieldErrors } from './field.ts';

export function validateWindowsOptions(options: WindowsSecurityContextOptions | undefined, path: string): FieldErrors {
  const { gmsaCredentialSpecName: name, gmsaCredentialSpec: spec, runAsUserName: user } = options ?? {};
  const errors = name === undefined ? [] : complaints(`${path}.gmsaCredentialSpecName`, name, dns1123Subdomain(name));
  const at = `${path}.gmsaCredentialSpec`;
  if (spec === '') errors.push(invalid(at, spec, 'gmsaCredentialSpec cannot be an empty string'));
  if ((spec ?? '').length > 64 * 1024) errors.push(invalid(at, spec, 'gmsaCredentialSpec size must be under 64 KiB'));
  return user === undefined
    ? errors
    : [...errors, ...complaints(`${path}.runAsUserName`, user, userNameProblems(user))];
}

const NETBIOS_NAME = /^(?!\.)[^\\/:*?"<>|]{1,15}$/;
const DNS_LABEL = /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/i;

/** A name is `user` or `DOMAIN\user`. */
function userNameProblems(name: string): string[] {
  if (name === '') return ['runAsUserName cannot be an empty string'];
  if (/[^ -~\u0080-\uffff]/.test(name)) return ['runAsUserName cannot contain control characters'];
  const [user = '', domain, ...others] = name.split('\\').reverse();
  if (others.length > 0) return ['runAsUserName cannot contain more than one backslash'];
  const problems: string[] = [];
  if (domain !== undefined) {
    if (domain.length >= 256) problems.push('Domain length must be under 256 characters');
    if (!NETBIOS_NAME.test(domain) && !domain.split('.').every((label) => DNS_LABEL.test(label)))
      problems.push("Domain doesn't match the NetBios nor the DNS format");
  }
  if (user === '') problems.push('User cannot be empty');
  if (user.length > 104) problems.push('User length must not be longer than 104 characters');
  if (/^[. ]+$/.test(user)) problems.push('User cannot contain only periods or spaces');
  if (/["/:;|=,+*?<>@[\]]/.test(user)) problems.push('User cannot contain the following characters: "/\\:;|=,+*?<>@[]');
  return problems.map((problem) => `runAsUserName's ${problem}`);
}
