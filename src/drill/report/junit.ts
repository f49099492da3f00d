import { escapeXml } from '../../lib/html-text.ts';
import type { DrillResult } from '../result.ts';
import { checksOf, type Check, type FileTest } from './checks.ts';
import { assumptionLines } from './details.ts';
import { locationText } from './summary.ts';

const ELEMENTS: Partial<Record<Check['status'], string>> = {
  failed: 'failure',
  'not-judged': 'error',
  accepted: 'skipped',
  'not-applicable': 'skipped',
};

/** Each cell is a test case, and so is anything else that affects the exit code. Times are simulated seconds. */
export function junitOf(result: DrillResult, strict = false, exists?: FileTest): string {
  return junitOfChecks(result.name, checksOf(result, strict, exists), assumptionLines(result));
}

export function junitOfChecks(suite: string, checks: readonly Check[], assumptions: readonly string[]): string {
  const isRemark = ({ status }: Check): boolean => status === 'warning' || status === 'note';
  const cases = checks.filter((check) => !isRemark(check));
  const remarks = checks.filter(isRemark).map((check) => `${check.subject} [${check.rule}] ${locatedText(check)}`);
  const count = (element: string): number => cases.filter(({ status }) => ELEMENTS[status] === element).length;
  const time = cases.reduce((sum, { seconds = 0 }) => sum + seconds, 0).toFixed(3);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuites>',
    `  <testsuite name="${escapeXml(suite)}" tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="${time}">`,
    ...cases.flatMap(caseLines),
    `    <system-out>${[...remarks, ...assumptions].map(escapeXml).join('\n')}</system-out>`,
    '  </testsuite>',
    '</testsuites>\n',
  ].join('\n');
}

/** The reason for a failed start already includes its location, if it has a useful one. */
const locatedText = ({ rule, location, text }: Check): string =>
  location && rule !== 'start' ? `${locationText(location)}: ${text}` : text;

function caseLines(check: Check): string[] {
  const { name, subject, status, text, location, accepted, seconds = 0 } = check;
  const element = ELEMENTS[status];
  const place = location ? ` file="${escapeXml(location.file)}" line="${location.line}"` : '';
  const message = escapeXml(accepted === undefined ? text : `Accepted: ${accepted}`);
  return [
    `    <testcase classname="${escapeXml(subject)}" name="${name}" time="${seconds.toFixed(3)}"${place}>`,
    element === undefined
      ? `      <system-out>${message}</system-out>`
      : `      <${element} message="${message}">${escapeXml(locatedText(check))}</${element}>`,
    '    </testcase>',
  ];
}
