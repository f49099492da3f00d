import { strToU8, zipSync } from 'fflate';
import { assignmentId, assignmentText, type Assignment } from './assignment.ts';
import { SINGLE_FILE, withContents } from '../../lib/carried-contents.ts';

/** Wraps the single file and an assignment as a SCORM 1.2 package. */
export function scormPackage(html: string, assignment: Assignment): Uint8Array<ArrayBuffer> {
  const page = withContents(html, { kind: 'assignment', text: assignmentText(assignment), isScorm: true });
  const files = { 'imsmanifest.xml': strToU8(manifestOf(assignment)), [SINGLE_FILE]: strToU8(page) };
  // The page is already compressed, so the fastest level is enough to undo its base64.
  return new Uint8Array(zipSync(files, { level: 1 }));
}

function manifestOf(assignment: Assignment): string {
  const title = assignment.title.replace(/[&<>]/g, (char) => `&#${char.charCodeAt(0)};`);
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="kubarium-${assignmentId(assignment)}" version="1" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${title}</title>
      <item identifier="assignment" identifierref="page">
        <title>${title}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="${SINGLE_FILE}">
      <file href="${SINGLE_FILE}"/>
    </resource>
  </resources>
</manifest>
`;
}
